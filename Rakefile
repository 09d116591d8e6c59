# frozen_string_literal: true

# The checks of the Ruby and Puppet parts. `rake` runs all of them.

require 'bundler/setup'

desc 'Specs'
task(:spec) do
  sh 'tools/fetch-node-packages'
  sh({ 'LC_ALL' => 'C.UTF-8' }, 'rspec')
end

desc 'Style of Ruby'
task(:rubocop) { sh 'rubocop' }

desc 'Style and syntax of manifests and templates'
task(:manifests) do
  sh 'puppet-lint manifests types'
  sh 'puppet parser validate manifests types'
  FileList['templates/*.epp'].each { |template| sh "puppet epp validate #{template}" }
end

desc 'Metadata of the module'
task(:metadata) { sh 'metadata-json-lint metadata.json' }

desc 'Write REFERENCE.md'
task(:reference) { sh 'puppet strings generate --format markdown --out REFERENCE.md' }

desc 'Write docs/commands.md and files/completion.bash'
task(:commands) do
  require_relative 'tools/lib/command_reference'
  File.write('docs/commands.md', CommandReference.text)
  File.write('files/completion.bash', CommandReference.completion)
end

task default: %i[manifests metadata rubocop spec]
