# @summary The address at which the other members reach a member: a host name, an IPv4 address, or an IPv6 address with or
#   without brackets; no port
#
# Puppet shows the comment in the pattern when a value has another form.
type Galera::Address = Pattern[/\A(?#a host name, an IPv4 address, or an IPv6 address that is not link-local, each without a port)(?i:(?:[a-z0-9_][a-z0-9_-]*\.)*(?=[^.]*[a-z])[a-z0-9_][a-z0-9_-]*\.?|(?!0\.0\.0\.0\z)(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!\z)|\z)){4}|(?:\[(?=.*\]\z)|(?!.*\]))(?!fe[89ab]|::\]?\z)(?=(?:[0-9a-f]*:){2,7}[0-9a-f]*\]?\z)(?:(?:[0-9a-f]{1,4}:){7}[0-9a-f]{1,4}|(?:[0-9a-f]{1,4}(?::[0-9a-f]{1,4})*)?::(?:[0-9a-f]{1,4}(?::[0-9a-f]{1,4})*)?)\]?)\z/]
