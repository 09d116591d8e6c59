# frozen_string_literal: true

# @summary The attributes of a `file` that installs one of the release's programs for this node's processor.
#
# With the checksum in the catalog, a run asks the server for the program only where it is missing or another one.
#
# @api private
Puppet::Functions.create_function(:'galera::member_program', Puppet::Functions::InternalFunction) do
  # @param program The program's name.
  # @return [Hash[String, Optional[String]]] `checksum_value` is undef if the release has no such program.
  dispatch :attributes do
    scope_param
    param 'String', :program
  end

  def attributes(scope, program)
    processor = scope['facts'].dig('os', 'architecture')
    folder = { 'amd64' => nil, 'x86_64' => nil, 'arm64' => 'aarch64' }.fetch(processor, processor)
    path = ['galera/bin', *folder, program].join('/')
    checksum = Puppet::Parser::Files.find_file("#{path}.sha256", scope.compiler.environment)
    { 'ensure' => 'file', 'owner' => 'root', 'group' => 'root', 'mode' => '0755',
      'source' => "puppet:///modules/#{path}", 'checksum' => 'sha256',
      'checksum_value' => checksum && File.read(checksum).strip }
  end
end
