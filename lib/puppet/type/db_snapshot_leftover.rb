# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?

Puppet::Type.newtype(:db_snapshot_leftover) do
  @doc = <<~DOC
    @summary Removes an incomplete snapshot when no snapshot is declared any more.

    The class `galera` declares one. A `db_snapshot_install` in the catalog repeats an interrupted installation by itself.
    Without it, the incomplete snapshot would stay in the data directory and prevent the formation of a cluster. Nothing is
    removed if a server runs, or if something else has changed the directory since; a warning says so.

    @example
      db_snapshot_leftover { 'data directory': }

    @api private
  DOC

  newparam(:name, namevar: true) do
    desc 'Any unique name.'
  end

  newparam(:service) do
    desc 'The systemd service that runs mariadbd.'
    defaultto 'mariadb'
    validate { |value| PuppetX::Galera::Parameters.check_service(value) }
  end

  newparam(:user) do
    desc 'The account that runs mariadbd and owns the data directory.'
    defaultto 'mysql'
  end

  newproperty(:ensure) do
    desc 'Whether an incomplete snapshot exists; `absent` is the only value.'
    newvalue(:absent) { provider.remove }
    defaultto :absent

    def retrieve
      provider.left? ? :present : :absent
    end

    def change_to_s(_current, _desired)
      'removed the files of an interrupted snapshot installation'
    end
  end

  # The data directories for which the catalog has a snapshot.
  def awaited_datadirs
    snapshots = catalog.resources.select { |resource| resource.type == :db_snapshot_install }
    snapshots.map { |resource| resource.provider.datadir.path }
  end
end
