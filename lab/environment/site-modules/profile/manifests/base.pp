# @summary What a site has on all its machines, in /etc/site.
#
# @param release The content of /etc/site/release.
# @param resources The number of further files. Every fifth comes from the Puppet Server.
# @param failing Whether /etc/site/motd fails, because its source is missing.
class profile::base (
  String     $release   = '1',
  Integer[0] $resources = 0,
  Boolean    $failing   = false,
) {
  file { '/etc/site':
    ensure => directory,
  }

  file { '/etc/site/release':
    content => $release,
  }

  $resources.each |$number| {
    file { "/etc/site/${number}":
      * => $number % 5 ? {
        0       => { 'source' => 'puppet:///modules/profile/notice' },
        default => { 'content' => "${number}\n" },
      },
    }
  }

  if $failing {
    file { '/etc/site/motd':
      source => 'puppet:///modules/profile/removed',
    }
  }
}
