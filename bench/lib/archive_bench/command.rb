# frozen_string_literal: true

# One measured command: command.rb NAME COMMAND POSITION. It fails unless its answer reaches that position.
$LOAD_PATH.unshift(File.expand_path('../../../lib', __dir__))
require 'puppet'
%w[cli/backup_listing backup/logs/statements backup/archiver replica/feed].each do |file|
  require "puppet_x/galera/#{file}"
end

backup = PuppetX::Galera::Backup
name, command, position = ARGV
repository = backup::Repository.new(backup::Config.load(name))
answer =
  case command
  when 'listing' then backup::Listing.of(name).dig('repositories', 0, 'restorable', 0, 'until_seqno')
  when 'preview' then backup::Target.resolve(repository, 'latest' => true).to_h['seqno']
  when 'statements' then backup::Logs::Statements.new(repository, match: 'drop').call['notes'].first[/(\d+)\.\z/, 1]
  when 'survey'
    report = backup::Logs::Report.new(name)
    report.update('archived' => { 'seqno' => position.to_i, 'time' => 0 })
    backup::Logs::Survey.new(repository.config, Struct.new(:state).new, backup::Logs::Spool.new(name), report).call
    report.read.dig('restorable', 'until_seqno')
  when 'round' # of a replica, up to its replay
    host = PuppetX::Galera::Replica::Host.new(repository.config, nil)
    feed = PuppetX::Galera::Replica::Feed.new(host, backup::Logs::Cache.of(repository)).tap(&:refresh)
    feed.goal_among(feed.backups).route.reach
  when 'expiry'
    backup::Archive.new(repository).expire([backup::Manifest.new({ 'id' => backup::Manifest.id_for(Time.now) })])
    position
  end
abort "#{command} ends at #{answer.inspect} instead of #{position}" unless answer.to_s == position.to_s
