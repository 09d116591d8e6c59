# frozen_string_literal: true

# The checks of the Ruby and Puppet parts. `rake` runs all of them.

# The linters and Puppet Strings are Debian's, and not in the bundle.
def tool(command)
  defined?(Bundler) ? Bundler.with_unbundled_env { sh command } : sh(command)
end

desc 'Specs'
task(:spec) do
  sh 'tools/fetch-language-client'
  sh({ 'LC_ALL' => 'C.UTF-8' }, 'rspec')
end

desc 'Style of Ruby'
task(:rubocop) { tool 'rubocop' }

desc 'Style and syntax of manifests and templates'
task(:manifests) do
  tool 'puppet-lint manifests types'
  tool 'puppet parser validate manifests types'
  FileList['templates/*.epp'].each { |template| tool "puppet epp validate #{template}" }
end

desc 'Metadata of the module'
task(:metadata) { tool 'metadata-json-lint metadata.json' }

desc 'Write REFERENCE.md'
task(:reference) { tool 'puppet strings generate --format markdown --out REFERENCE.md' }

desc 'Write docs/commands.md and files/completion.bash'
task(:commands) do
  require_relative 'tools/lib/command_reference'
  File.write('docs/commands.md', CommandReference.text)
  File.write('files/completion.bash', CommandReference.completion)
end

task default: %i[manifests metadata rubocop spec]
