# frozen_string_literal: true

# @api private
Puppet::Type.newtype(:galera_rolling_commands) do
  @doc = <<~DOC
    @summary The commands around the restart of a `galera_rolling_service`.

    They are no parameters of that type, which a Puppet Server may have loaded from an earlier release.

    @api private
  DOC

  newparam(:service, namevar: true) do
    desc 'The title of the `galera_rolling_service`.'
  end

  newparam(:before_restart) do
    desc 'A shell command that runs in the turn, before the restart.'
  end

  newparam(:after_restart) do
    desc 'A shell command that runs in the turn, after the health check.'
  end

  newparam(:timeout) do
    desc 'The seconds after which either is killed.'
    defaultto 300
    munge { |value| Integer(value) }
  end

  def by_step
    require_relative '../../puppet_x/galera/rolling/shell_command'
    names = { 'before' => :before_restart, 'after' => :after_restart }.select { |_, name| self[name] }
    names.transform_values do |name|
      PuppetX::Galera::Rolling::ShellCommand.new(name.to_s, self[name], seconds: self[:timeout],
                                                                        secret: @secrets&.include?(name))
    end
  end

  private

  def set_sensitive_parameters(names) # rubocop:disable Naming/AccessorMethodName -- Puppet's name
    @secrets = names
  end
end
