# @summary The timer and the service that rehearse restores from the repository of a `galera::backup`.
#
# @api private
#
# @param ensure
#   `absent` also ends a running rehearsal.
# @param launcher
#   The program that starts background work.
# @param directory
#   Where it restores the data.
# @param rate
#   The limit for the disk of that directory.
define galera::backup::rehearsal (
  Enum['present', 'absent'] $ensure,
  Galera::Absolute_path     $launcher,
  Galera::Absolute_path     $directory,
  Optional[String]          $rate = undef,
) {
  $unit  = "galera-rehearsal-${title}"
  $limit = if $rate { "${directory} ${rate}" }

  # systemd finds the disk by this path before it starts the service.
  if $limit and $ensure == 'present' {
    exec { "create the directory of ${unit}":
      command => "install -d ${directory}",
      path    => ['/usr/bin', '/bin'],
      creates => $directory,
      before  => Galera::Timer[$unit],
    }
  }

  galera::timer { $unit:
    ensure  => $ensure,
    service => epp('galera/galera-rehearsal.service.epp', { 'name' => $title, 'launcher' => $launcher, 'limit' => $limit }),
    timer   => epp('galera/galera-rehearsal.timer.epp', { 'name' => $title }),
  }

  if $ensure == 'absent' {
    Galera::Timer[$unit]
    -> file { "${galera::state_directory}/status/rehearsal-${title}.json":
      ensure => absent,
    }
    -> Galera_backup[$title]
  } else {
    Galera_backup[$title] ~> Galera::Timer[$unit]
  }
}
