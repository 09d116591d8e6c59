# @summary Where a proxy listens: a `Galera::Listen_address`, or `*:PORT` or `:PORT` for all IPv4 addresses
type Galera::Proxy_address = Variant[Galera::Listen_address, Pattern[/\A\*?:[0-9]{1,5}\z/]]
