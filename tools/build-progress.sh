# To be sourced.
#
#   show_progress NAME      reads ninja's output, and prints a line at most every 20 seconds

# shellcheck shell=bash
show_progress() {
  local line last=$SECONDS
  while read -r line; do
    if [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]] && ((SECONDS - last >= 20)); then
      echo "$1: ${BASH_REMATCH[1]} of ${BASH_REMATCH[2]} steps"
      last=$SECONDS
    fi
  done
}
