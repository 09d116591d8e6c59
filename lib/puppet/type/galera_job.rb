# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_job) do
  @doc = <<~DOC
    @summary Starts or cancels a backup, a comparison or the preparation of a restore outside of the agent run.

    Requested by plans for commands such as `puppet galera backup`, `compare` and `restore`. The job runs in the
    transient unit `galera-job-TASK`, and replaces an earlier one of the same task. A job that was interrupted is started
    again, at most twice.

    @example
      galera_job { 'backup':
        id      => 'before-the-migration',
        member  => 'db1.example.com',
        members => ['db1.example.com'],
      }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'The task: `backup`, `compare`, `demote`, `doctor`, `preview`, `restore` or `switchover`.'
    newvalues(/\A(backup|compare|demote|doctor|preview|restore|switchover)\z/)
  end

  newparam(:id) do
    desc 'Identifies the job. A job that has ended is not repeated.'
  end

  newparam(:service) do
    desc 'The systemd service that runs mariadbd.'
    defaultto 'mariadb'
    validate { |value| PuppetX::Galera::Parameters.check_service(value) }
  end

  newparam(:member) do
    desc 'The name of this member.'
  end

  newparam(:members) do
    desc 'The names of all members that run the job.'
    munge { |value| Array(value) }
  end

  newparam(:options) do
    desc 'The options of the command, as JSON.'
    defaultto '{}'
  end

  newparam(:context) do
    desc "A hash with what the job needs to know of the member's declaration."
  end

  newproperty(:ensure) do
    desc '`started`, or `cancelled` to stop the job and remove the data that it has prepared.'
    newvalues(:started, :cancelled)
    defaultto :started

    def change_to_s(_current, desired)
      "#{desired} job #{resource[:id]}"
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_job, applied_once: true)
