# frozen_string_literal: true

# What Background::Program runs. Units of released versions name this file, so it keeps its path.

# The file that implements each kind of work, and its class. That has a method `main(*arguments)`.
works = {
  'backup' => %w[../backup/scheduled_run Backup::ScheduledRun],
  'archive' => %w[../backup/archiver Backup::Archiver],
  'rehearsal' => %w[../backup/rehearsal_run Backup::RehearsalRun],
  'fence' => %w[../backup/sites/start_check Backup::Sites::StartCheck],
  'replica' => %w[../replica/service Replica::Service],
  'sign-off' => %w[../replica/reporter Replica::Reporter],
  'job' => %w[job Background::Job]
}
work, *arguments = ARGV
file, name = works.fetch(work) { abort("usage: main.rb #{works.keys.join('|')} NAME") }

require 'puppet'
$stdout.sync = true
Puppet::Util::Log.newdestination(:console)
Puppet[:color] = 'false'
require_relative file

begin
  PuppetX::Galera.const_get(name).main(*arguments)
rescue Puppet::Error, SystemCallError => e
  abort(e.message)
end
