# @summary The Hiera key `galera::site`, from which the module's classes and defined types take their defaults
#
# `orchestrators` are certnames. `proxies` and `monitors` are certnames, or regular expressions between slashes.
# `repository` has the `url`, and the parameters of `galera::backup` that describe it. See docs/production.md.
type Galera::Site = Struct[{
  cluster          => Galera::Cluster_title,
  orchestrators    => Optional[Array[Pattern[/\A[a-z0-9._-]+\z/], 1]],
  proxies          => Optional[Array[String[1]]],
  monitors         => Array[String[1]],
  client_tls       => Optional[Galera::Client_tls],
  override_options => Optional[Galera::Override_options],
  repository       => Optional[Hash[
    Enum[
      'url', 'key', 's3_endpoint', 's3_region', 's3_access_key_id', 's3_secret_access_key', 's3_session_token',
      's3_proxy', 'sftp_host_keys', 'sftp_private_key', 'sftp_password', 'rclone_options',
    ],
    Any,
  ]],
}]
