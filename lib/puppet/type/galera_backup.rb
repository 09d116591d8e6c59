# frozen_string_literal: true

# @api private
Puppet::Type.newtype(:galera_backup) do
  @doc = <<~DOC
    @summary Writes the settings and secrets of a `galera::backup` for its systemd units.

    It checks the schedule and the key first. It contacts the repository only to test a changed or suspect key, and
    never the database server.

    @api private
  DOC

  def self.secrets
    %i[key s3_access_key_id s3_secret_access_key s3_session_token s3_proxy sftp_private_key sftp_password
       rclone_options]
  end

  ensurable

  newparam(:name, namevar: true) do
    desc 'The title of the `galera::backup`.'
  end

  newparam(:launcher) do
    desc 'The path of the script with which units start the work.'
  end

  newparam(:override_options) do
    desc 'As in `galera::replica`.'
  end

  newparam(:admission) do
    desc 'What lets a replica report to the orchestrator. It differs in each catalog, which counts as no change.'
  end

  secrets.each do |secret|
    newparam(secret) { desc 'As in `galera::backup`.' }
  end

  newproperty(:settings) do
    desc 'All other settings, as a hash.'

    def insync?(current)
      current == :current
    end

    def change_to_s(_current, _desired)
      'updated'
    end
  end

  # Puppet warns that it cannot hide parameters. These are never logged.
  def set_sensitive_parameters(names) # rubocop:disable Naming/AccessorMethodName
    hidden = [*self.class.secrets, :override_options]
    (names & hidden).each { |name| parameter(name)&.sensitive = true }
    super(names - hidden)
  end
end
