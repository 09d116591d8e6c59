# @summary Scheduled backups of a cluster: compressed, encrypted, verified, and kept by count and age.
#
# Declare it on all members, with the same parameters. At each scheduled time one Synced member makes a full backup, by
# preference one without clients. If it fails or dies, another one takes over. That needs neither an agent run nor the
# orchestrator. The first backup is made two minutes after the agent run.
#
# A member may have several, each with a repository of its own.
#
# @example To a folder that all members have mounted
#   galera::backup { 'nightly':
#     cluster    => 'cluster_1',
#     key        => Sensitive(lookup('backup_key')),
#     repository => '/mnt/backup',
#   }
#
# @example To S3, with the binary logs
#   galera::backup { 'offsite':
#     cluster              => 'cluster_1',
#     key                  => Sensitive(lookup('backup_key')),
#     repository           => 's3://backups/databases',
#     s3_endpoint          => 'https://s3.example.com',
#     s3_access_key_id     => Sensitive(lookup('backup_access_key_id')),
#     s3_secret_access_key => Sensitive(lookup('backup_secret_access_key')),
#     keep_for             => '30d',
#     binlogs              => true,
#   }
#
# @param cluster
#   The title of the `galera::cluster`. Its backups are in a subfolder of the repository with this name.
# @param key
#   The encryption key, one line of at least 16 characters. It cannot be changed for an existing repository, and no
#   backup can be restored without it: keep a copy outside of Puppet. Required unless `ensure` is `absent`.
# @param ensure
#   `absent` removes the timer, the key and the status from the member. The repository and the packages stay.
# @param on_calendar
#   The schedule: a calendar event of systemd, such as `hourly` or `Mon..Fri 02:30 UTC`. Without a zone it is in each
#   member's own.
# @param repository
#   A folder, `s3://BUCKET/PREFIX` or `sftp://USER@HOST:PORT/PATH`. All members must see the same files there. If each
#   has a folder on its own disk, only the first one makes backups, and the others report an error.
# @param keep
#   The number of newest backups that are always kept. The newest verified backup is kept, too.
# @param keep_for
#   Backups that are younger than this are kept as well, such as `30d`, `30 days`, `4w` or `1y`. `m` is refused, because
#   it could mean minutes or months.
# @param keep_daily
#   Also keeps the last backup of each of so many days that have one, in UTC. A backup that only this, `keep_weekly` or
#   `keep_monthly` keeps loses its binary logs.
# @param keep_weekly
#   The same for weeks, from Monday to Sunday.
# @param keep_monthly
#   The same for months.
# @param delete
#   Whether members delete anything in the repository. With `false`, the `keep` parameters have no effect, and the
#   storage's own rules must remove old files.
# @param max_age
#   The age of the newest backup, and of the newest verified one, at which an alert fires. Default: one and a half times
#   the schedule's longest gap, and at least an hour more than that gap.
# @param upload_rate
#   The most bytes a second with which a backup is written to the repository, after compression, such as `20M` or `20MB` for
#   20 MiB/s. It does not slow the archive of binary logs, verification or restores.
# @param verify
#   Whether each backup is read back, restored into a private server and checked.
# @param work_directory
#   Where a backup is verified. It needs room for a copy of the data, and the database's account must be able to enter it.
#   A backup is also buffered there while its upload is behind.
# @param restore_memory
#   The largest buffer pool with which a backup is prepared and logs are replayed, such as `'512M'` or `'16G'`. By default it
#   is half of the memory that the member's server leaves free, and at least 256 MB.
# @param binlogs
#   Whether the binary logs are archived, too, so that the cluster can be restored to any transaction.
# @param replicas
#   Implies `binlogs`. Whether an idle cluster archives a transaction each minute, so that replicas can tell that it is alive.
#   The members then stop and stay down once they read that a replica was promoted. `puppet galera demote` needs it, too.
# @param fenced
#   Implies `replicas`. Whether the cluster stays down after an outage of all members until it can read in the repository
#   that no replica was promoted.
# @param rehearse
#   With `binlogs`, whether restores are rehearsed: a member replays the archive from one backup to the next, and
#   compares the result with that backup.
# @param rehearse_every
#   How often a restore is rehearsed, at most once for each backup.
# @param rehearse_rate
#   The most bytes a second that a rehearsal reads from the disk of `work_directory`, and the most that it writes, such as
#   `100MB`. It needs version 2 of control groups, and a file system on a block device.
# @param packages
#   The packages with `mariadb-backup`, `rclone` and `zstd`. Other classes may declare them, too. Default: those three
#   names, on SUSE without the first.
# @param service_name
#   The systemd service of the database. Default: that of `galera::member` or of the class `galera`.
# @param s3_endpoint
#   The URL of the S3 service, such as `https://s3.eu-central-1.amazonaws.com`. The bucket must exist.
# @param s3_region
#   The bucket's region, if the service needs it.
# @param s3_access_key_id
#   The id of the access key. Credentials of the machine, such as an instance role, are never used.
# @param s3_secret_access_key
#   Its secret.
# @param s3_session_token
#   The token of a temporary access key. Agent runs must replace both before they expire.
# @param s3_proxy
#   The URL of a proxy for S3, such as `http://proxy.example.com:3128`. It may have a user and a password.
# @param sftp_host_keys
#   All public host keys of the SFTP server, each as `TYPE KEY`, or the output of `ssh-keyscan`, whose host names are
#   ignored. A server with another key is refused.
# @param sftp_private_key
#   The private key for the login, without a passphrase.
# @param sftp_password
#   The password for the login, instead of a private key.
# @param rclone_options
#   Options of rclone without their leading dashes, such as `{ 'timeout' => '5m', 's3-provider' => 'Ceph' }`: those of
#   its S3 and SFTP backends, and those for the network. They apply to backups, archiving and restores.
define galera::backup (
  Galera::Cluster_title                                                          $cluster              = galera::site('cluster'),
  Optional[Variant[String[1], Sensitive[String], Sensitive[Deferred], Deferred]] $key                  = galera::site_secret('key', $cluster),
  Enum['present', 'absent']                                                      $ensure               = 'present',
  Variant[String, Integer]                                                       $on_calendar          = '02:00',
  String                                                                         $repository           = galera::site('repository', '/var/backups/galera'),
  Integer[1]                                                                     $keep                 = 7,
  Optional[Variant[String, Integer]]                                             $keep_for             = undef,
  Optional[Integer[0]]                                                           $keep_daily           = undef,
  Optional[Integer[0]]                                                           $keep_weekly          = undef,
  Optional[Integer[0]]                                                           $keep_monthly         = undef,
  Boolean                                                                        $delete               = true,
  Optional[Variant[String, Integer]]                                             $max_age              = undef,
  Optional[Variant[String, Integer]]                                             $upload_rate          = undef,
  Boolean                                                                        $verify               = true,
  String                                                                         $work_directory       = '/var/lib/galera-backup',
  Optional[Variant[String, Integer]]                                             $restore_memory       = undef,
  Boolean                                                                        $fenced               = false,
  Boolean                                                                        $replicas             = $fenced,
  Boolean                                                                        $binlogs              = $replicas,
  Boolean                                                                        $rehearse             = true,
  Variant[String, Integer]                                                       $rehearse_every       = '1d',
  Optional[Variant[String, Integer]]                                             $rehearse_rate        = undef,
  Array[String[1]]                                                               $packages             = lookup('galera::backup::packages'),
  Optional[Galera::Service_name]                                                 $service_name         = undef,
  Optional[String]                                                               $s3_endpoint          = galera::site('s3_endpoint'),
  Optional[Pattern[/\A[\w-]+\z/]]                                                $s3_region            = galera::site('s3_region'),
  Optional[Variant[String[1], Sensitive[String], Sensitive[Deferred], Deferred]] $s3_access_key_id     = galera::site_secret('s3_access_key_id', $cluster, $repository),
  Optional[Variant[String[1], Sensitive[String], Sensitive[Deferred], Deferred]] $s3_secret_access_key = galera::site_secret('s3_secret_access_key', $cluster, $repository),
  Optional[Variant[String[1], Sensitive[String], Sensitive[Deferred], Deferred]] $s3_session_token     = galera::site_secret('s3_session_token', $cluster, $repository),
  Optional[Variant[String[1], Sensitive[String], Sensitive[Deferred], Deferred]] $s3_proxy             = galera::site_secret('s3_proxy', $cluster, $repository),
  Variant[String, Array[String]]                                                 $sftp_host_keys       = galera::site('sftp_host_keys', []),
  Optional[Variant[String[1], Sensitive[String], Sensitive[Deferred], Deferred]] $sftp_private_key     = galera::site_secret('sftp_private_key', $cluster, $repository),
  Optional[Variant[String[1], Sensitive[String], Sensitive[Deferred], Deferred]] $sftp_password        = galera::site_secret('sftp_password', $cluster, $repository),
  Variant[
    Hash[Pattern[/\A[a-z][a-z0-9-]*\z/], Variant[String, Numeric, Boolean, Sensitive[String], Sensitive[Deferred], Deferred]],
    Sensitive[Hash]
  ]                                                                              $rclone_options       = galera::site_secret('rclone_options', $cluster, $repository),
) {
  $secrets = galera::hide_secrets(
    'key', 's3_access_key_id', 's3_secret_access_key', 's3_session_token', 's3_proxy', 'sftp_private_key', 'sftp_password',
    'rclone_options',
  )

  include galera

  unless $title =~ /\A[A-Za-z0-9][\w-]{0,31}\z/ {
    fail("galera::backup: the title '${title}' must be at most 32 letters, digits, '_' and '-'")
  }

  galera::checked('schedule', 'on_calendar')
  galera::checked('repository', 'repository')
  galera::checked('path', 'work_directory')
  galera::checked('endpoint', 's3_endpoint')

  $unit     = "galera-backup-${title}"
  $launcher = "${galera::libexec_directory}/background"
  $member   = defined(Class['galera::member'])
  $service  = $service_name.lest || { if $member { $galera::member::service } }.lest || { $galera::service_name }

  galera::backup::binlogs { $title:
    ensure   => if $binlogs { $ensure } else { 'absent' },
    service  => $service,
    launcher => $launcher,
    replicas => $replicas,
  }

  galera::backup::rehearsal { $title:
    ensure    => if $binlogs and $rehearse { $ensure } else { 'absent' },
    launcher  => $launcher,
    directory => $work_directory,
    rate      => galera::checked('rate', 'rehearse_rate'),
  }

  galera::timer { $unit:
    ensure  => $ensure,
    service => epp('galera/galera-backup.service.epp', { 'name' => $title, 'launcher' => $launcher }),
    timer   => epp('galera/galera-backup.timer.epp', { 'name' => $title, 'schedule' => $on_calendar }),
  }

  if $ensure == 'absent' {
    Galera::Timer[$unit]
    -> galera_backup { $title:
      ensure   => absent,
      launcher => $launcher,
    }
  } else {
    galera::check_repository("galera::backup '${title}'")
    if $replicas and !$binlogs {
      fail("galera::backup '${title}' with replicas => true needs binlogs => true")
    }
    if $fenced and !$replicas {
      fail("galera::backup '${title}' with fenced => true needs replicas => true")
    }
    if $replicas and $repository == '/var/backups/galera' {
      warning("galera::backup '${title}': a replica and the fence need a repository that both sites share, and ${repository} is the default")
    }
    if $member and $galera::member::cluster != $cluster {
      fail("galera::backup '${title}' is for the cluster ${cluster}, but this node is a member of ${galera::member::cluster}")
    }

    # After the server's package, so that mariadb-backup comes from the same source.
    $packages.each |$package| {
      $server = if $member { Package[$galera::member::packages[0]] }
      galera::shared_resource('package', $package, { 'ensure' => 'installed', 'require' => $server })
    }

    if $keep_for =~ Pattern[/[^a-zA-Z]m([^a-zA-Z]|\z)/] {
      fail("galera::backup '${title}': the m of keep_for => '${keep_for}' could mean minutes or months; write '180d' for six months, or '6min'")
    }
    [$keep_seconds, $max_seconds, $rehearse_seconds] = ['keep_for', 'max_age', 'rehearse_every'].map |$duration| {
      galera::checked('duration', $duration)
    }

    galera_backup { $title:
      ensure   => present,
      launcher => $launcher,
      *        => $secrets,
      settings => {
        'cluster'        => $cluster,
        'member'         => $trusted['certname'],
        'service'        => $service,
        'schedule'       => $on_calendar,
        'repository'     => $repository,
        'keep'           => $keep,
        'keep_for'       => $keep_seconds,
        'keep_daily'     => $keep_daily,
        'keep_weekly'    => $keep_weekly,
        'keep_monthly'   => $keep_monthly,
        'delete'         => $delete,
        'max_age'        => $max_seconds,
        'upload_rate'    => galera::checked('rate', 'upload_rate'),
        'verify'         => $verify,
        'work_directory' => $work_directory,
        'restore_memory' => galera::checked('memory', 'restore_memory'),
        'binlogs'        => $binlogs,
        'replicas'       => if $replicas { true },
        'fenced'         => if $fenced { true },
        'rehearse_every' => if $binlogs and $rehearse { $rehearse_seconds },
        's3_endpoint'    => $s3_endpoint,
        's3_region'      => $s3_region,
        'sftp_host_keys' => galera::host_keys($sftp_host_keys),
      }.filter |$_, $value| { $value != undef },
      require  => [File[$galera::libexec_directory, $galera::state_directory], Package[$packages]].flatten,
    }

    # A restart of the timer checks new settings two minutes later.
    Galera_backup[$title] ~> Galera::Timer[$unit]
  }
}
