# A service of Debian as public modules manage it: a package, a settings file, a drop-in, and a check before the service.
# With `copy`, the service rewrites that file, so Puppet manages another one and copies it. With `checked` false, no
# check keeps a bad setting from the service.
define profile::daemon (
  String           $path,
  String           $settings,
  String           $unit,
  Boolean          $checked,
  String           $check = 'true',
  Optional[String] $copy  = undef,
) {
  $folder = "/etc/systemd/system/${title}.service.d"

  package { $title: ensure => installed }
  -> file { $folder: ensure => directory }
  -> file {
    $path:                content => $settings;
    "${folder}/lab.conf": content => "[Service]\n${unit}\n", notify => Service[$title];
  }
  ~> exec { "check ${title}":
    command     => if $checked { "${check} && ! grep -q no-such ${path} ${folder}/lab.conf" } else { 'true' },
    provider    => shell,
    refreshonly => true,
  }
  -> service { $title: ensure => running, enable => true }

  if $copy {
    exec { "/bin/cp ${path} ${copy}":
      refreshonly => true,
      subscribe   => File[$path],
      require     => Exec["check ${title}"],
      notify      => Service[$title],
    }
  } else {
    File[$path] ~> Service[$title]
  }
}
