# @summary The attributes of a `file` that installs one of the release's programs for this node's processor.
#
# With the checksum in the catalog, a run asks the server for the program only where it is missing or another one.
#
# @api private
#
# @param program The program's name.
#
# @return [Hash[String, Optional[String]]] `checksum_value` is undef if the release has no such program.
function galera::member_program(String $program) >> Hash[String, Optional[String]] {
  $processor = $facts.dig('os', 'architecture')
  $path = $processor ? {
    Optional[Enum['amd64', 'x86_64']] => "galera/bin/${program}",
    'arm64'                           => "galera/bin/aarch64/${program}",
    default                           => "galera/bin/${processor}/${program}",
  }

  $attributes = {
    'ensure'         => 'file',
    'owner'          => 'root',
    'group'          => 'root',
    'mode'           => '0755',
    'source'         => "puppet:///modules/${path}",
    'checksum'       => 'sha256',
    'checksum_value' => find_file("${path}.sha256").then |$found| { strip(file($found)) },
  }
  $attributes
}
