# @summary The backups of a member, for sites that assign classes and cannot declare `galera::backup`.
#
# @param instances
#   By title, the parameters of each `galera::backup`. Its `cluster` is by default that of `galera::member`. Give secrets
#   in Hiera, which makes them `Sensitive`; an ENC cannot. Default: a nightly one to the repository of `galera::site`.
#
# @example In Hiera
#   galera::backups::instances:
#     nightly: { binlogs: true, keep_for: 30d }
class galera::backups (
  Variant[Hash[String, Optional[Hash]], Sensitive[Hash[String, Optional[Hash]]]] $instances = { 'nightly' => {} },
) {
  include galera::member

  $instances.unwrap.each |$backup, $given| {
    $parameters = $given.lest || { {} }.map |$parameter, $value| {
      [$parameter, if $value =~ String and $parameter =~ /(key|key_id|token|password|proxy)\z/ { Sensitive($value) } else { $value }]
    }

    galera::backup { $backup:
      * => { 'cluster' => $galera::member::cluster } + Hash($parameters),
    }
  }
}
