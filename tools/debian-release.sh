# Sets the array `release_libraries`: the packages of linked libraries that differ between Debian's releases. To be sourced.

# shellcheck shell=bash disable=SC2034
. /etc/os-release
case ${VERSION_CODENAME:-} in
  trixie) release_libraries=(libboost1.83-dev libstdc++-14-dev libzstd-dev) ;;
  *) release_libraries=(libboost1.81-dev libstdc++-12-dev) ;;
esac
