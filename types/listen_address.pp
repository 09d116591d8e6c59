# @summary An address to listen on: an IPv4 address, a host name or an IPv6 address in brackets, with a port
type Galera::Listen_address = Pattern[/\A([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\]):[0-9]{1,5}\z/]
