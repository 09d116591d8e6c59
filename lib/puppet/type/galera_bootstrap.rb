# frozen_string_literal: true

require 'puppet/parameter/boolean'
require_relative '../../puppet_x/galera/system/parameters' unless Puppet.run_mode.server?
require_relative '../../puppet_x/galera/resources/type_mixins' unless Puppet.run_mode.server?

Puppet::Type.newtype(:galera_bootstrap) do
  @doc = <<~DOC
    @summary Bootstraps a Galera cluster on this node, once for each grant.

    Requested by plans; never declare it in a manifest. A grant is the right to bootstrap. The cluster's plan in the
    orchestrator gives it to one member, after it has made sure that no other member runs or has newer data.

    The grant is first marked as used on disk. mariadbd gets `--wsrep-new-cluster` only through a one-time token that is
    destroyed before mariadbd is executed. A grant is refused if it was used on this node before, if it was made for another
    boot or armed for another agent run, or if mariadbd is running. The resource does not fail then; the plan gets the reason.

    After bootstrapping an existing cluster, it records the nonce for all members as the comment of the empty table
    `mysql.galera_start`.

    What the plan gets (`data` of the token in `synced`, all keys always there):

    | key | value |
    | --- | --- |
    | `grant` | id of the grant |
    | `started` | whether this grant has, or may have, started a cluster, now or in an earlier run |
    | `reason` | why it was refused, why the start failed, or what the server is waiting for; else undef |
    | `answering` | those of `peers` at which a server answers, if it was refused for that reason; else undef |
    | `synced` | whether the node was Primary and Synced before `watch` was over |
    | `cluster_status`, `local_state`, `cluster_size`, `state_uuid` | of the running server; else undef |
    | `beginning` | identifies the data with which the cluster began, if that was an unchanged snapshot: the same text on all members with the same data; else undef |

    @example
      galera_bootstrap { 'bootstrap cluster_1':
        grant   => '7c1f2a',
        nonce   => 'c0ffee',
        boot_id => '6ccbd2e1-52e0-4556-997b-db403b6cfe72',
      }

    @api private
  DOC

  # Whether a plan may have acted with it here, when nothing else is known any more. +parameters+: those of the plan.
  def self.plan_acted?(parameters)
    require_relative '../../puppet_x/galera/member/membership'
    PuppetX::Galera::Membership.traces?(*parameters.values_at('datadir').compact)
  end

  # What an agent run that cannot reach the orchestrator tells the operator, or nil. +parameters+: those of the plan.
  def self.plan_advice_when_unreachable(parameters)
    require_relative '../../puppet_x/galera/emergency/advice'
    PuppetX::Galera::Emergency::Advice.of(parameters)
  end

  # The cluster waits until it knows whether the grant was used, and a killed run may have used it before this one.
  def plan_data_if_skipped
    plan_data
  end

  newparam(:name, namevar: true) do
    desc 'Any unique name.'
  end

  newparam(:grant) do
    desc 'The id of the grant: letters, digits and `_ . : -`, at most 128 characters.'
    validate do |value|
      unless value.to_s.match?(/\A[A-Za-z0-9][A-Za-z0-9_.:-]{0,127}\z/)
        raise ArgumentError, "grant must consist of letters, digits and _ . : -, not #{value.inspect}"
      end
    end
  end

  newparam(:nonce) do
    desc 'The id of the agent run for which the grant was armed (`run` of `galera_observe`); stored when the grant is
      used.'
    validate { |value| raise ArgumentError, 'nonce must not be empty' if value.to_s.empty? }
  end

  newparam(:boot_id) do
    desc 'The boot for which the grant was armed, from /proc/sys/kernel/random/boot_id.'
    validate do |value|
      unless value.to_s.match?(/\A\h{8}(-\h{4}){3}-\h{12}\z/)
        raise ArgumentError, "boot_id must be the UUID of a boot, not #{value.inspect}"
      end
    end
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
    desc 'Host names, IPv4 or IPv6 addresses of the other members. The grant is refused if one of them answers on
      Galera\'s port, because all of them should be stopped. It is also refused if an address cannot be checked: its
      name does not resolve, there is no route, or a firewall rejects the connection. An address without any answer
      counts as switched off. An address that ends in `?` is a guess: only an answer there refuses the grant.
      Default: none; their ports are not checked.'
    defaultto []
    munge { |value| PuppetX::Galera::Parameters.addresses(value) }
  end

  newparam(:state_uuid) do
    desc 'The state UUID that the node reported for its data. Data with another one is not used, and data without a
      grastate.dat gets this one. Default: none, as for a new cluster.'
    validate { |value| PuppetX::Galera::Parameters.check_uuid('state_uuid', value) }
  end

  newparam(:new_history, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether the cluster gets a new state UUID, so that members with the old one do not join automatically.
      The data does not change.'
    defaultto false
  end

  newparam(:restart, boolean: true, parent: Puppet::Parameter::Boolean) do
    desc 'Whether to restart a server that runs without Galera as the first member of the cluster, with its data. If
      that fails, it is started with its old settings, without `config_file`. A server that runs with Galera is never
      stopped.'
    defaultto false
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

  newparam(:user) do
    desc 'The user that runs mariadbd and consumes the token.'
    defaultto 'mysql'
  end

  newparam(:watch) do
    desc 'The number of seconds to wait until the node is Primary and Synced. Afterwards the start continues in the
      background.'
    defaultto 60
    validate { |value| PuppetX::Galera::Parameters.check_seconds('watch', value) }
    munge { |value| Integer(value) }
  end

  newproperty(:used) do
    desc 'Whether the grant is used; `true` is the only value. A refused grant counts as used.'
    newvalues(:true)
    defaultto :true

    def change_to_s(_current, _desired)
      provider.summary
    end
  end

  validate do
    %i[grant nonce boot_id].each do |name|
      raise Puppet::Error, "galera_bootstrap needs #{name}: grants come from the plan of a cluster" if self[name].nil?
    end
  end
end

return if Puppet.run_mode.server?

PuppetX::Galera::TypeMixins.add_to(:galera_bootstrap, applied_once: true, provider_data: true)
