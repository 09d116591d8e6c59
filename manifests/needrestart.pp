# @summary Makes needrestart ask the cluster for a restart in turn, and leave running jobs alone.
#
# A class of its own, so that nothing that comes after a member waits for the site's needrestart.
#
# @api private
class galera::needrestart {
  if $facts['galera_needrestart'] == true {
    file {
      default:
        ensure => file,
        owner  => 'root',
        group  => 'root';
      '/etc/needrestart/conf.d/galera-member.conf':
        mode    => '0644',
        content => file('galera/needrestart.conf');
      "/etc/needrestart/restart.d/${galera::service_name}.service":
        mode    => '0755',
        content => file('galera/request-restart');
    }
  }
}
