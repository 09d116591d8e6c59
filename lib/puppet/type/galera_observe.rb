# frozen_string_literal: true

require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_observe) do
  @doc = <<~DOC
    @summary Checks the MariaDB server of this node and reports its state to a plan.

    Requested by plans; there is seldom a reason to declare it in a manifest. Observing changes nothing, except that the
    position of a crashed server is found by InnoDB's crash recovery. Each change is a property, so Puppet reports it
    and `noop` prevents it.

    With `hold => true` it stops mariadbd and keeps it stopped, across reboots, until `galera_member` or
    `galera_bootstrap` allows it to start. A server that is Primary, or may be Primary but cannot be queried, is not
    stopped, because its cluster may be running; `held` shows the result.

    The other properties are the member's upkeep, and need not be given. In this order:

    | property | change |
    | --- | --- |
    | `retries` | holds a server whose protocol Galera refuses, which systemd would restart forever |
    | `restore` | finishes a `galera_swap` that was interrupted |
    | `local_tables` | turns the tables that were saved before a full state transfer into a kept copy |
    | `verdict` | records why Galera has rejected the data |
    | `incomplete` | marks the data of a joiner that has skipped writes, so that it takes a full state transfer |
    | `durable_writes` | sets or removes the attribute `S` of InnoDB's files. Removing it from new logs, which inherit it, is not reported |
    | `running_defaults` | sets the module's defaults in a Synced server that was started without them |
    | `appliers` | takes back the applier threads of release 0.5.0 |
    | `released` | lifts the hold of a server that is Synced, or serves its data without a cluster |
    | `ready` | records that a Synced server became ready, if its unit has not |
    | `owned` | records that the data of a Synced server belongs to this installation |
    | `sizes` | chooses the sizes of a new member, or records those of an existing one |
    | `emergency` | removes the records that `settled` names |

    What the plan gets (`data` of the token in `synced`, all keys always there):

    | key | value |
    | --- | --- |
    | `installed` | whether mariadbd is installed |
    | `running` | whether the unit's main process exists, or the unit is starting |
    | `unit_state`, `invocation` | ActiveState and InvocationID of the systemd unit |
    | `busy` | whether the server is starting and still works on its data, as in a crash recovery |
    | `ended` | why the server has failed, according to systemd; undef if it has not, or is kept stopped |
    | `nobody_reached` | whether it failed only because no member that is Primary answered |
    | `protocol_refused` | whether its last start failed because the other members use a newer Galera protocol; it is then kept stopped |
    | `held` | whether mariadbd is kept stopped |
    | `sql` | `ok`, `denied` (root cannot log in), `refused` (no usable answer) or `none` |
    | `sql_reason` | why it is `denied` or `refused`, and how to correct the former; else undef |
    | `cluster_status`, `local_state`, `cluster_size` | from the running server: `Primary`, `Synced`, 3; else undef |
    | `state_uuid`, `seqno` | the position: of the running server, recorded at a clean stop, or recovered by InnoDB; undef and -1 if unknown |
    | `own_seqno` | the position up to which the rows did not come from the other members since the running server started: -1 after a full state transfer, undef if unknown; without a running server the same as `seqno` |
    | `cluster_name` | `wsrep_cluster_name` of the running server; else undef |
    | `started_by` | `run` of the member that last bootstrapped the existing cluster, as known to this server; else undef |
    | `replication` | how the running server communicates with the other members: `plain`, `tls` or `both`; else undef |
    | `safe_to_bootstrap` | the value in grastate.dat; it is information, not a permission |
    | `user_data` | whether there is, or may be, user data that a full state transfer would remove |
    | `data_found` | where it is: folders and tables such as `shop` and `mysql/customers`, at most five, or why it is not known; else empty |
    | `last_view` | the number of members in the last Primary component, if Galera has saved it and may restore it; undef after a clean stop |
    | `view_record` | the source of `companions`: `galera` for Galera's own file, `stop` for a copy from the server's last stop; undef if later components may have followed |
    | `fence_unchecked` | whether the last start in this boot could not check if a replica was promoted |
    | `companions` | Galera's names of the members of the last Primary component, this node first; or undef |
    | `unreachable` | those of `peers` that this node cannot reach; empty while the server is Primary or receives a state transfer |
    | `not_listening` | those of `peers` whose machine refuses the connection; empty in the same cases |
    | `connected` | whether the server has a connection to another member |
    | `spared` | whether `hold` has left the server running because of a state transfer |
    | `snapshot` | SHA-256 of the snapshot installed by `db_snapshot_install`, or undef |
    | `recovery_error` | the first errors of a crash recovery that has failed, or undef |
    | `transfer_interrupted` | whether a state transfer was interrupted |
    | `needs_transfer` | whether the stopped server's data is complete, but may only join by a full state transfer: it died during DDL, or has rows that the others lack |
    | `forced` | whether the stopped server's last Primary component was made with `pc.bootstrap` |
    | `restored` | whether the data was restored with `mariadb-backup`, and has not been in a cluster since |
    | `zero_seqno` | the seqno of a stopped server whose cluster ran with the zero state UUID; else undef |
    | `components` | the last Primary components that the server was in, as `galera-watch` recorded them: an array of `Galera::Component` |
    | `departures` | the positions at which the server has left those components, by a stop, a crash or a lost link |
    | `kept_copies` | the copies of the data directory that were made before a full state transfer or a restore |
    | `verdict` | why Galera has rejected the data: `outvoted` by a majority, `lost` against a successful write, `tied`, or `unclear` without a known vote; else undef |
    | `rebuilt` | the id of the last rebuild for which `galera_member` has cleared the data, or undef |
    | `restore` | the last restore that was prepared on this node, as a `Galera::Job_state`; else undef |
    | `release` | the version of MariaDB, such as `10.11.19`: of the server if it answers, else of the installed program |
    | `needs_upgrade` | whether the server answers, and has to run or finish `mariadb-upgrade` |
    | `read_only`, `weight` | `read_only` and `pc.weight` of a Primary server; else undef |
    | `sst_method` | its `wsrep_sst_method`; else undef |
    | `accounts_lost` | whether even `root` is missing from its table of accounts |
    | `codes` | the codes of all faults and states that the watcher reports |
    | `duties` | by `Galera::Duty`, each `Galera::Duty_limit` that the watcher reports; undef without a watcher |
    | `writer` | whether the watcher reports this member as the writer |
    | `client_refusal` | why a Synced server that has served an ordinary client before is not seen to serve one now |
    | `client_unknown` | whether that is only because the probe has no result |
    | `events` | the scheduled events that a Primary server runs; undef if its scheduler is off |
    | `files` | those of the parameter `files` that exist, each with the time of its last change |
    | `drained` | whether `galera_drain` has begun a drain that has not been ended |
    | `emergency` | what `puppet galera emergency_start` and `emergency_join` have left here, as `Galera::Emergency`; else undef |
    | `grant` | id of a grant whose token mariadbd has not consumed, or undef |
    | `config_file`, `wsrep_provider` | the parameters of these names, or the files of this node: an option file that the server reads, and the library of Galera's package |
    | `datadir` | the data directory that was checked |
    | `sets_datadir` | whether `config_file` has to set that directory |
    | `sst_default` | `mariabackup` if `config_file` records that as the cluster's choice |
    | `sst_ssl_mode` | the `ssl-mode` for state transfers in `config_file` |
    | `has_backup_programs` | whether the programs for that method are installed |
    | `restart_refusal` | with `check_restart`, why the option files would keep a running server from being restarted |
    | `stunnel` | whether the program `stunnel` is installed, which rsync needs for encryption |
    | `self_signed` | `missing` if the self-signed certificate for clients has to be created; `unused` if a restart would give it to the server |
    | `lacks_vote_policy` | whether a Synced server runs with Galera's own `gcs.vote_policy`, and no option of the site sets that |
    | `own_bind_address` | whether `config_file` has to leave `bind-address` to another option file |
    | `own_max_connect_errors` | whether an option file or an argument of the server sets a lower `max_connect_errors` than the module |
    | `own_sync_binlog` | whether an option file or an argument of the server sets `sync_binlog` to a value other than 1 |
    | `local_writes` | whether writes to tables that do not replicate are `allowed` or `refused`; `lapsed` if `SET GLOBAL` has undone that |
    | `own_wsrep_sync_wait` | whether the user's option files or arguments set `wsrep_sync_wait`, or turn off `wsrep_causal_reads` |
    | `restart_requested` | whether needrestart has asked for a restart since the server was started |
    | `sizes` | the settings that this member chose for its machine when it was new, except those of earlier option files |
    | `error_log` | the error log of the server, or undef if it writes to the journal |
    | `boot_id` | of the running kernel |
    | `run` | a random id of this agent run |
    | `incarnation` | a random id of this installation |
    | `data_incarnation` | that of the installation that was last Synced with this data, or undef |

    @example Check, and make sure that nothing runs
      galera_observe { 'before the vote':
        hold => true,
      }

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

  newparam(:datadir) do
    desc 'The data directory of mariadbd. The default means the one that its configuration sets.'
    defaultto '/var/lib/mysql'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('datadir', value) }
  end

  newparam(:overridden_datadir) do
    desc 'The data directory that `override_options` set, and that the configuration may not have yet.'
  end

  newparam(:config_file) do
    desc 'The expected option file for the cluster\'s settings.'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('config_file', value) }
  end

  newparam(:wsrep_provider) do
    desc 'The expected path of the Galera library.'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('wsrep_provider', value) }
  end

  newparam(:peers) do
    desc "Host names, IPv4 or IPv6 addresses of the other members, to try on Galera's port. Default: none."
    defaultto []
    munge { |value| PuppetX::Galera::Parameters.addresses(value) }
  end

  newparam(:settled) do
    desc 'The ids of an emergency start that the cluster has taken over, and of an overridden order that has ended.
      They are removed from `emergency`.'
  end

  newparam(:files) do
    desc 'Files to check for, such as those that ask for a reboot.'
    defaultto []
    munge { |value| Array(value) }
  end

  newparam(:check_restart) do
    desc 'Whether to find out `restart_refusal`, which runs mariadbd twice.'
  end

  newparam(:arbitrator) do
    desc 'Whether the service runs garbd. A database server on this node is then not the cluster\'s: it gets no upkeep,
      and `self_signed` and `local_writes` are undef.'
  end

  newparam(:stop_timeout) do
    desc 'With `hold => true`: the number of seconds without progress after which mariadbd is killed.'
    defaultto 60
    validate { |value| PuppetX::Galera::Parameters.check_seconds('stop_timeout', value) }
    munge { |value| Integer(value) }
  end

  newproperty(:hold) do
    desc <<~TEXT
      Whether mariadbd must be stopped and kept stopped. `false` (the default) only checks; it does not allow a server
      that is kept stopped to start.
    TEXT
    newvalues(:true, :false)
    defaultto :false

    def insync?(current)
      should == :false || current == :primary || super
    end

    def change_to_s(_current, _desired)
      "stopped #{resource[:service]}; it is kept stopped until the cluster allows it to start"
    end
  end

  upkeep = proc do
    desc 'See the table of upkeep above.'
    newvalues(:done)
    defaultto :done

    # Puppet retrieves all properties before it syncs the first, but each of these depends on the earlier ones.
    def retrieve
      :pending
    end

    def insync?(_current)
      (@change = provider.pending(name)).nil?
    end

    def sync
      @change.apply
    end

    def change_to_s(_current, _desired)
      @change.message
    end
  end

  # One by one: the checker of plans reads the names of attributes from this file.
  [
    newproperty(:retries),
    newproperty(:restore),
    newproperty(:local_tables),
    newproperty(:verdict),
    newproperty(:incomplete),
    newproperty(:durable_writes),
    newproperty(:running_defaults),
    newproperty(:appliers),
    newproperty(:released),
    newproperty(:ready),
    newproperty(:owned),
    newproperty(:sizes),
    newproperty(:emergency)
  ].each { |property| property.class_exec(&upkeep) }
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_observe, applied_once: true, provider_data: true)
