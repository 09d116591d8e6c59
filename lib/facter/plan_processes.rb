# frozen_string_literal: true

require_relative '../puppet_x/plan/shared/stored_state'

# The plan processes that have a state on this node, such as Galera::Host[member]; for galera::former_admissions.
Facter.add(:plan_processes) do
  setcode do
    next unless defined?(Puppet) && Puppet.respond_to?(:settings)

    references = PuppetX::Plan::StoredState.all.map(&:reference)
    references unless references.empty?
  end
end
