# frozen_string_literal: true

# Skips the examples that need a privilege which this process lacks, as in an ordinary container.
module Privileges
  # For each privilege, a command that succeeds only with it, and the reason for a skip
  PROBES = {
    root: [['test', Process.euid.to_s, '=', '0'], 'needs root'],
    # Without the option, unshare fails in a chroot.
    mounts: [%w[unshare --mount --propagation unchanged true], 'needs the right to mount file systems'],
    user_namespaces: [%w[unshare --map-root-user --mount true], 'needs the right to create a user namespace']
  }.freeze

  # The reason for a skip, or false: `it '…', skip: Privileges.lack(:root)`
  def self.lack(name)
    command, reason = PROBES.fetch(name)
    (@lacks ||= {}).fetch(name) { @lacks[name] = !system(*command, err: File::NULL) && reason }
  end

  # For helpers: skips the example that is running. Only the example's own thread can call this.
  def self.need(name)
    reason = lack(name)
    RSpec.current_example.example_group_instance.skip(reason) if reason
  end
end
