# frozen_string_literal: true

require_relative '../member/member_state'
require_relative '../member/observation'
require_relative '../member/job_record'

module PuppetX
  module Galera
    module Background
      # Runs a job that an operator has asked of the cluster, and records its progress and result.
      module Job
        # Status files must stay small.
        MAX_TEXT = 1000

        module_function

        # The process is recorded before anything can fail, so that the watcher notices its end.
        def main(task)
          record = JobRecord.new(task, MemberState.new)
          record.update('process' => { 'pid' => Process.pid, 'boot_id' => Observation.boot_id })
          record.update('state' => 'done', 'result' => run(task, record), 'progress' => nil)
        rescue Puppet::Error, SystemCallError => e
          record.fail_with(e.message[0, MAX_TEXT])
          raise
        rescue StandardError, ScriptError => e
          record.fail_with("an internal error (#{e.class}); see #{record.journal}")
          raise
        end

        def run(task, record)
          require_relative 'job_tasks'
          progress = ->(text) { record.update('progress' => text[0, MAX_TEXT]) }
          tasks = JobTasks.new(*record.read.values_at('id', 'request'), progress)
          tasks.public_send(task) { record.update('ready' => true) }
        end
      end
    end
  end
end
