# frozen_string_literal: true

require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_refusal) do
  @doc = <<~DOC
    @summary Fails with the settings of the catalog that a plan does not apply, and why.

    Requested by plans in each run until the catalog is corrected. No other resource depends on it.

    @example
      galera_refusal { 'override_options':
        reasons => ['binlog_format = STATEMENT is not used: the members of a cluster need ROW'],
      }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'The parameter to correct in the catalog.'
  end

  newparam(:reasons) do
    desc 'One sentence for each refused setting.'
    munge { |value| Array(value).map(&:to_s) }
  end

  newproperty(:accepted) do
    desc 'Whether all settings are applied; this is never the case.'
    newvalues(:true)
    defaultto :true

    def retrieve
      :false
    end

    def sync
      raise Puppet::Error, "#{resource[:name]}: #{resource[:reasons].join('; ')}"
    end
  end

  validate do
    raise Puppet::Error, 'galera_refusal needs reasons: what is refused, and why' if Array(self[:reasons]).empty?
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_refusal, applied_once: true)
