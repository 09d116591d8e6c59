# @summary Archives this member's binary logs in the repository of a `galera::backup`.
#
# A change of the server's settings restarts the members one at a time.
#
# @api private
#
# @param ensure
#   `absent` also removes what was not uploaded yet.
# @param service
#   The systemd service of the database.
# @param launcher
#   The program that starts background work.
# @param replicas
#   Whether a start of the database may have to check for a promoted replica.
define galera::backup::binlogs (
  Enum['present', 'absent'] $ensure,
  Galera::Service_name      $service,
  Galera::Absolute_path     $launcher,
  Boolean                   $replicas = false,
) {
  include galera::backup::binlog_settings

  $unit      = "galera-archive-${title}"
  $unit_file = "/etc/systemd/system/${unit}.service"

  $settings = Galera_binlog_settings[$galera::backup::binlog_settings::path]
  $settings -> Service <| title == $service or name == $service |>
  $settings ~> Event <| title == 'service_refreshed' or message == 'service_refreshed' |>

  exec { "reload systemd for ${unit}":
    command     => 'systemctl daemon-reload',
    path        => ['/usr/bin', '/bin'],
    refreshonly => true,
    subscribe   => File[$unit_file],
  }

  file { "/etc/systemd/system/${service}.service.d/60-galera-fence-${title}.conf":
    ensure  => if $replicas and $ensure == 'present' { 'file' } else { 'absent' },
    owner   => 'root',
    group   => 'root',
    mode    => '0644',
    content => epp('galera/mariadb-fence.conf.epp', { 'name' => $title, 'launcher' => $launcher }),
    notify  => Exec["reload systemd for ${unit}"],
  }

  if $ensure == 'absent' {
    service { "${unit}.service":
      ensure => stopped,
      enable => false,
    }
    -> file { [$unit_file, "/var/lib/galera-archive/${title}", "${galera::state_directory}/status/archive-${title}.json"]:
      ensure => absent,
      force  => true,
      backup => false,
    }
    -> Galera_backup[$title]
  } else {
    Galera_binlog_settings <| |> {
      archiving => 'on',
      service   => $service,
    }

    file { $unit_file:
      ensure  => file,
      owner   => 'root',
      group   => 'root',
      mode    => '0644',
      content => epp('galera/galera-archive.service.epp', { 'name' => $title, 'launcher' => $launcher }),
    }

    service { "${unit}.service":
      ensure    => running,
      enable    => true,
      subscribe => [Galera_backup[$title], Exec["reload systemd for ${unit}"]],
    }
  }
}
