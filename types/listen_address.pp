# @summary An address to listen on, with a port: an IPv4 address, a host name, an IPv6 address in brackets, or `*` for all
type Galera::Listen_address = Variant[
  Pattern[/\A([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\]):[0-9]{1,5}\z/],
  Pattern[/\A\*?:[0-9]{1,5}\z/],
]
