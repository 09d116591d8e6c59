# frozen_string_literal: true

require 'puppet/parameter/boolean'
require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_member) do
  @doc = <<~DOC
    @summary Starts MariaDB as a member of its running cluster and waits until it is Synced.

    Requested by plans. It starts the service, unless it runs already, and watches it for `watch` seconds. A state transfer
    can take longer and continues afterwards. It never starts a new cluster: it first destroys an unused bootstrap token of an
    earlier grant. A server that is in no component of the cluster (`Disconnected`) is restarted, because it does not
    reconnect by itself.

    With `peers`, a stopped server is started only if one of them answers on Galera's port. If none does, there is no cluster
    to join, and mariadbd would give up after half a minute.

    The resource is in sync if the node is Synced, or if there is no cluster to join. It fails if the start fails, with the
    last lines of the journal that say why, but not if the start takes longer.

    What the plan gets (`data` of the token in `synced`, all keys always there):

    | key | value |
    | --- | --- |
    | `synced` | whether the node is Primary and Synced |
    | `started` | whether this resource started the service, or it was starting already |
    | `failed` | whether the start has failed |
    | `reason` | why it failed, as reported by mariadbd, or what the server is waiting for; else undef |
    | `bad_settings` | whether no start was tried because of the user's settings |
    | `unkept` | why the data could not be kept aside, if that prevents the start; else undef |
    | `progress` | while not Synced: `unit_state`, `local_state`, `bytes` in the data directory; else undef |
    | `cluster_status`, `local_state`, `cluster_size`, `state_uuid` | of the running server; else undef |

    @example
      galera_member { 'join cluster_1':
        watch => 90,
      }

    @api private
  DOC

  # Whether a plan may have acted with it here, when nothing else is known any more. +parameters+: those of the plan.
  def self.plan_acted?(parameters)
    require_relative '../../puppet_x/galera/member/membership'
    PuppetX::Galera::Membership.traces?(*parameters.values_at('datadir').compact)
  end

  # What a noop run checks, so that it reports a server that is not Synced. +parameters+: those of the plan.
  def self.plan_check(parameters)
    { 'type' => 'Galera_member', 'title' => 'member',
      'parameters' => { 'service' => parameters['service_name'], 'datadir' => parameters['datadir'] } }
  end

  # What no purge may remove (PuppetX::Plan::Needs). +parameters+: those of the plan, or of such a resource.
  def self.plan_needs(parameters)
    require_relative '../../puppet_x/galera/member/member_needs'
    PuppetX::Galera::MemberNeeds.of(parameters)
  end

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

  newparam(:peers) do
    desc 'Host names, IPv4 or IPv6 addresses of the other members. Default: none; their ports are not checked.'
    defaultto []
    munge { |value| PuppetX::Galera::Parameters.addresses(value) }
  end

  newparam(:config_file) do
    desc "The option file of the plan. The server is not started if another file overrides the cluster's name,
      addresses or library, or keeps the server out of the cluster. Default: this is not checked."
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('config_file', value) }
  end

  newparam(:port) do
    desc "The port of Galera's group communication."
    defaultto 4567
    validate { |value| PuppetX::Galera::Parameters.check_port(value) }
    munge { |value| Integer(value) }
  end

  newparam(:history) do
    desc 'The state UUID of the cluster. If the data still matches the initial snapshot (`beginning`), the member
      takes this state UUID at seqno 1 and joins by incremental state transfer. Default: a member without a state
      UUID gets a full state transfer.'
    validate { |value| PuppetX::Galera::Parameters.check_uuid('history', value) }
  end

  newparam(:beginning) do
    desc 'Identifies the initial data of the cluster, as reported by `galera_bootstrap`.'
  end

  newparam(:user) do
    desc 'The account that runs mariadbd and owns the data directory.'
    defaultto 'mysql'
  end

  newparam(:restart, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether to restart a running server once, so that changed settings take effect; only while its component
      has `members` members. With `peers`, one that is full, desynced or not replicating restarts if a peer answers.'
    defaultto false
  end

  newparam(:anew, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether to restart a running server that is not Primary and has no connection although one of `peers`
      answers, because its old settings prevent it from joining. Other running servers are not affected.'
    defaultto false
  end

  newparam(:full_transfer, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether a server that is started, or restarted, joins by a full state transfer, because it may have rows that
      the others never got. The old data is first copied to `DATADIR.diverged-TIME`: see `keep`.'
    defaultto false
  end

  newparam(:keep) do
    desc 'Whether data is copied before a full state transfer replaces it, if the cluster may lack some of its rows.
      With `always` the resource fails if there is no room for that, and with `if_possible` it warns.'
    newvalues(:always, :if_possible, :never)
    defaultto :always
  end

  newparam(:keep_in) do
    desc 'The directory for that copy. Default: the parent of the data directory.'
    validate { |value| PuppetX::Galera::Parameters.check_absolute_path('keep_in', value) }
  end

  newparam(:rebuild) do
    desc 'With `full_transfer`: the id of the rebuild, which `galera_observe` reports from then on. A server that
      denies root access is restarted for it if one of `peers` answers.'
  end

  newparam(:members) do
    desc 'With `restart => true`: the number of members that the component must have, including this one.'
    defaultto 1
    validate { |value| PuppetX::Galera::Parameters.check_members(value) }
    munge { |value| Integer(value) }
  end

  newparam(:delay) do
    desc 'The number of seconds before the service is started, for members that start together: if two members
      connect within half a second, Galera delays one of them by five seconds (`gmcast.time_wait`).'
    defaultto 0
    validate { |value| PuppetX::Galera::Parameters.check_seconds('delay', value) }
    munge { |value| Integer(value) }
  end

  newparam(:watch) do
    desc 'The number of seconds to wait until the node is Synced. Afterwards the start continues in the background.'
    defaultto 60
    validate { |value| PuppetX::Galera::Parameters.check_seconds('watch', value) }
    munge { |value| Integer(value) }
  end

  newproperty(:synced) do
    desc 'Whether the node is a Synced member of a Primary component; `true` is the only value.'
    newvalues(:true)
    defaultto :true

    def insync?(current)
      current == :nobody || super
    end

    def change_to_s(_current, _desired)
      provider.summary
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_member, applied_once: true, provider_data: true)
