# @summary Reboots a member when it needs that, in its turn: drained, one member at a time, and only while all are Synced.
#
# A member needs a reboot when one of `files` exists, or when a resource notifies this class. `puppet galera status`
# shows the request, and `puppet galera restart CLUSTER --cancel` calls it off. That of a file also ends when the file or
# this class is removed. Patch tools must not reboot by themselves.
#
# @param files
#   Files that mean that a reboot is due. They must disappear with the reboot, as all files in `/run` do. The default is
#   the file that unattended-upgrades creates after a kernel update.
# @param member
#   The title of the `galera::host`. The default is that of `galera::member`.
#
# @example After kernel updates by unattended-upgrades
#   include galera::member
#   include galera::reboot
#
# @example When a resource changes
#   file { '/etc/modprobe.d/bonding.conf':
#     content => "options bonding miimon=100\n",
#     notify  => Class['galera::reboot'],
#   }
class galera::reboot (
  Array[String] $files  = ['/run/reboot-required'],
  String[1]     $member = 'member',
) {
  galera::checked('run_files', 'files').each |$file| {
    exec { "ask for a reboot because of ${file}":
      command => 'true',
      onlyif  => "test -e ${file}",
      path    => ['/usr/bin', '/bin'],
      notify  => Event['reboot_files'],
    }
  }

  event { 'reboot_files':
    to   => Galera::Host[$member],
    fire => on_notify,
    data => $files,
  }

  event { 'reboot_required':
    to   => Galera::Host[$member],
    fire => on_notify,
  }
}
