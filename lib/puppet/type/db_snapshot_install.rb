# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:db_snapshot_install) do
  @doc = <<~DOC
    @summary Loads a database snapshot into a data directory that has no user data.

    A snapshot is a SQL dump, or a copy made by mariabackup as a directory or an archive (tar or xbstream). Dumps and
    archives can be compressed with gzip, xz or zstd. The format is detected from the content, not from the file name.

    * If the data directory has user data or belongs to a cluster, nothing is changed, and the resource is in sync.
    * Settings in `override_options` of `galera::host` that affect how data is stored, or how a dump is read, are in force
      when the data directory is created and the snapshot is loaded: `innodb_page_size`, `lower_case_table_names`,
      `character_set_server`, `sql_mode` and so on. An option file of your own with such settings must come before this
      resource.
    * With a wrong checksum the resource fails and writes nothing.
    * mariadbd is stopped during the installation, if it runs on the empty data directory and is in no cluster. The plan of
      `galera::host` starts it later.
    * An interrupted installation is repeated in the next run. An incomplete snapshot is never used.
    * A dump is loaded by a temporary server that accepts no other clients. It can contain SQL, but no client commands.

    Members that installed the same snapshot join without a full state transfer and get only the later writes, if their data
    is identical according to `mariadb-dump`. For that the rows of a dump are read once when it is loaded. A full
    transfer is necessary if rows depend on the time or on random values, if tables have system versioning or an engine
    other than InnoDB, if the data was changed since, or if the other members no longer have all later writes.

    Put it after the package and before the service, as in the example. Plans get `sha256` as `data`: the checksum of the
    installed snapshot, or undef.

    @example A dump that Puppet serves
      galera::host { 'cluster_member':
        cluster => 'cluster_1',
        host    => $trusted['certname'],
      }
      -> package { 'galera':
        name => 'mariadb-server',
      }
      -> db_snapshot_install { 'shop':
        source => 'puppet:///modules/profile/shop.sql.zst',
        sha256 => '5891b5b522d5df086d0ff0b110fbd9d21bb4fc7163af34d08286a2e846f6be03',
      }

    @example A copy made by mariabackup on a file system of the node
      db_snapshot_install { 'shop':
        source  => '/srv/backup/shop.xbstream.gz',
        sha256  => '5891b5b522d5df086d0ff0b110fbd9d21bb4fc7163af34d08286a2e846f6be03',
        timeout => 7200,
      }
  DOC

  def datadirs_of_host
    require_relative '../../puppet_x/galera/snapshot/data_settings'
    PuppetX::Galera::Snapshot::DataSettings.datadirs(catalog)
  end

  newparam(:name, namevar: true) do
    desc 'A name for the snapshot.'
  end

  newparam(:source) do
    desc 'Absolute path of a file or directory on the node, or a `puppet:///` URL of a file.'
    validate do |value|
      unless value.to_s.match?(%r{\A(/|puppet://[^/]*/.)})
        raise ArgumentError, "source must be an absolute path or a puppet:/// URL, not #{value.inspect}"
      end
    end
  end

  newparam(:schema) do
    desc 'The schema for a dump without one, such as that of `mysqldump shop > shop.sql`. It is created if it is
      missing.'
    validate do |value|
      unless value.is_a?(String) && value.length.between?(1, 64) && !value.match?(/[\0\n]/)
        raise ArgumentError, "schema must be the name of a database, not #{value.inspect}"
      end
    end
  end

  newparam(:datadir) do
    desc 'The data directory of mariadbd. The default means the one that `galera::host` or its configuration sets.'
    defaultto '/var/lib/mysql'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('datadir', value) }
    munge { |value| value == '/' ? value : value.chomp('/') }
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

  newparam(:format) do
    desc 'The format that the snapshot must have; `auto` accepts both.'
    newvalues(:auto, :sql, :mariabackup)
    defaultto :auto
  end

  newparam(:timeout) do
    desc 'The number of seconds without progress after which loading, unpacking or preparing the snapshot fails.'
    defaultto 3600
    validate { |value| PuppetX::Galera::Parameters.check_seconds('timeout', value) }
    munge { |value| Integer(value) }
  end

  newproperty(:sha256) do
    desc <<~TEXT
      The SHA-256 of the snapshot's file, as `sha256sum` prints it. For a directory it is that of the list of its files'
      checksums, which this command prints inside the directory: `find . -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum`.
    TEXT
    validate do |value|
      unless value.to_s.match?(/\A\h{64}\z/)
        raise ArgumentError, "sha256 must be 64 hexadecimal digits, not #{value.inspect}"
      end
    end
    munge { |value| value.to_s.downcase }

    # What stands in the way of an installation counts as in sync: it is left alone.
    def insync?(current)
      return super unless current == :occupied

      provider.say_left_alone
      true
    end

    def change_to_s(current, _desired)
      again = current == :interrupted ? ' after an interrupted installation' : ''
      "installed the snapshot #{resource[:source]} into #{provider.datadir.path}#{again}"
    end
  end

  validate do
    %i[source sha256].each do |name|
      raise Puppet::Error, "db_snapshot_install needs #{name}" if self[name].nil?
    end
  end

  autorequire(:file) { [self[:source], self[:datadir], *datadirs_of_host.values].grep(String) }
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:db_snapshot_install, provider_data: true)
