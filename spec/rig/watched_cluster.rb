# frozen_string_literal: true

require_relative 'watched_member'

# Three members with running watchers, the table shop.t and the account app.
module WatchedCluster
  module_function

  # +binlogs+: each member writes binary logs to a small file system, `logs`.
  def members(*settings, binlogs: true, provider: [], **options)
    Rig.members(3, kind: Rig::WatchedMember, provider: Rig::SMALL[:provider] + provider, **options).each do |one|
      one.settings = Rig::SMALL[:settings] + settings + (binlogs ? ["log_bin = #{one.path('logs/bin')}"] : [])
      one.mount_memory('logs', '64m') if binlogs && !File.directory?(one.path('logs'))
      one.watch unless one.release == Rig::ALONE
    end
  end

  def form(*members)
    Rig.form(*members) do |first|
      first.sql('CREATE DATABASE shop; CREATE TABLE shop.t (id SERIAL); CREATE USER app; GRANT ALL ON shop.* TO app')
    end
  end
end
