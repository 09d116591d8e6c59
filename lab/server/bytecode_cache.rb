# frozen_string_literal: true

require 'zlib'

# Ruby asks this hook before it compiles a file. The lab's machines share the results, so that Puppet starts sooner.
def (RubyVM::InstructionSequence).load_iseq(path)
  folder = '/var/cache/lab-bytecode'
  return unless path.start_with?('/usr/') && File.writable?(folder)

  cached = "#{folder}/#{path.tr('/', '-')}-#{Zlib.crc32(RUBY_DESCRIPTION + File.binread(path))}"
  return load_from_binary(File.binread(cached)) if File.exist?(cached)

  compile_file(path).tap do |code|
    unfinished = "#{cached}.#{Random.new_seed}"
    File.binwrite(unfinished, code.to_binary)
    File.rename(unfinished, cached)
  end
end
