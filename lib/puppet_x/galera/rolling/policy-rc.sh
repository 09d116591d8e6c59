# shellcheck shell=sh disable=SC2154
# Keeps the scripts of a package from stopping or restarting a service that restarts in turns. The next agent run asks for
# a turn instead. Arguments: [--quiet] SERVICE ACTION. Exit status 0 allows the action, and 101 refuses it.

[ "$1" != --quiet ] || shift
[ -n "${DPKG_MAINTSCRIPT_PACKAGE:-}" ] || exit 0 # an operator, or logrotate

# invoke-rc.d puts the action of a disabled service in parentheses. `upgrade` is how nginx replaces its program.
case $2 in
  *restart* | force-reload | upgrade) ;;
  stop) # some packages stop their service for an upgrade, and all for their removal
    case $(dpkg-query --show --showformat '${db:Status-Want}' "$DPKG_MAINTSCRIPT_PACKAGE") in
      *deinstall* | *purge*) exit 0 ;;
    esac
    ;;
  *) exit 0 ;;
esac

unit=$(systemctl show --value --property Id -- "$1" 2>/dev/null)
[ -f "$folder/$unit.held" ] && systemctl is-active --quiet -- "$unit" || exit 0
# If the define has left the catalog, nothing would ever make the restart.
[ ! -f "$catalog" ] || grep -qxFf "$folder/$unit.held" "$catalog" || exit 0

systemctl show --value --property InvocationID -- "$unit" >"$folder/$unit.requested" || exit 0
echo "$unit restarts in its turn, in one of the next Puppet runs" >&2
exit 101
