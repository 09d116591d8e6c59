# @summary Lets the HAProxy of `galera::haproxy` use its ports and read its state under SELinux.
#
# @api private
class galera::haproxy_selinux {
  $policy = '/var/lib/galera_haproxy.cil'

  file { $policy:
    ensure  => file,
    owner   => 'root',
    group   => 'root',
    mode    => '0644',
    content => "(filecon \"/var/lib/galera-haproxy-.*\" any (system_u object_r haproxy_var_lib_t ((s0) (s0))))\n",
  }

  exec {
    default:
      provider => shell,
      path     => ['/usr/sbin', '/usr/bin', '/sbin', '/bin'];
    'keep the label of the state of galera::haproxy through a relabel':
      command => "semodule --install ${policy}",
      unless  => 'matchpathcon -n /var/lib/galera-haproxy-any | grep -q :haproxy_var_lib_t:',
      require => File[$policy];
    'let HAProxy use the ports of a Galera cluster':
      command => 'setsebool -P haproxy_connect_any on',
      unless  => 'getsebool haproxy_connect_any | grep -qw on';
  }
}
