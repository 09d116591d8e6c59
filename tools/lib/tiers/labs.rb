# frozen_string_literal: true

require 'fileutils'
require_relative 'command'

module Tiers
  # Lends a lab to each command that boots machines. These labs have state directories of their own, so a lab that you
  # have running is left alone. If GALERA_LAB names the first of them, as in .ci/run, its cluster is used as it is.
  class Labs
    # +uses+ is the number of commands that will ask for a lab.
    def initialize(uses)
      @uses = uses
      @first = ENV.fetch('GALERA_LAB_TESTS', '/var/tmp/galera-lab-tests')
      @count = 0
      @idle = []
      @up = []
      @lock = Mutex.new
    end

    # Yields the environment variables for a free lab. If the block returns false, the command has failed: the lab's
    # logs then move to +kept+, and its machines are removed, since they may be in any state.
    def lend(command, kept)
      lab = take
      remove(lab) unless @up.include?(lab) || lab == ENV.fetch('GALERA_LAB', nil)
      @lock.synchronize { @up |= [lab] }
      passed = yield 'GALERA_LAB' => lab
      keep_logs(command, lab, kept) unless passed
      remove(lab) if !passed || @uses.zero?
      @lock.synchronize { @idle << lab }
    end

    def remove_all
      @up.dup.each { |lab| remove(lab) }
    end

    private

    def take
      @lock.synchronize do
        @uses -= 1
        @idle.pop || ((@count += 1) == 1 ? @first : "#{@first}-#{@count}")
      end
    end

    def remove(lab)
      log = 'build/lab-down.log'
      FileUtils.mkdir_p('build')
      unless Command.new('lab/lab down', 0).run({ 'GALERA_LAB' => lab }, log)
        warn "run-tests: cannot remove the lab #{lab}; see #{log}"
      end
      @lock.synchronize { @up.delete(lab) }
    end

    # A program of the lab logs to a folder of its own name, and lab/scenarios to one below it for each scenario.
    def keep_logs(command, lab, kept)
      logs = File.join(lab, File.basename(command.program))
      folders = command.program == 'lab/scenarios' ? command.words.map { |name| File.join(logs, name) } : [logs]
      FileUtils.rm_rf(kept)
      FileUtils.mkdir_p(kept)
      FileUtils.mv(folders.select { |folder| File.directory?(folder) }, kept)
    end
  end
end
