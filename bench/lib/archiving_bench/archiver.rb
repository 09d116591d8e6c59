# frozen_string_literal: true

require 'puppet'
require 'puppet_x/galera/backup/archiver'

class ArchivingBench
  # The process that archives a member's binary logs
  class Archiver
    BACKUP = PuppetX::Galera::Backup
    REPOSITORY = '/srv/repository'

    # Reaches a server that systemd does not know.
    class Source < BACKUP::Logs::Source
      def reconnect
        @server = @service.server
      end
    end

    attr_reader :pid

    def initialize(member)
      @name = "db#{member.number}"
      config = BACKUP::Config.new('name' => @name, 'cluster' => 'bench', 'member' => @name, 'repository' => REPOSITORY,
                                  'key' => 'only for the benchmark')
      @pid = fork { BACKUP::Archiver.new(config, source: Source.new(member)).run }
    end

    def wait_for_archive
      now = Time.now.to_i
      Rig::Waiting.await("the archive of #{@name}", 300, every: 1) { status.read.dig('archived', 'time').to_i > now }
    end

    def remove
      Process.kill('KILL', pid) && Process.wait(pid)
      status.remove
      FileUtils.rm_rf([REPOSITORY, File.join(BACKUP::Logs::Spool::DIRECTORY, @name)])
    end

    private

    def status
      PuppetX::Galera::Background::StatusFile.new("archive-#{@name}")
    end
  end
end
