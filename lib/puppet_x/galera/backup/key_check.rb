# frozen_string_literal: true

require 'timeout'
require_relative '../system/placeholder'
require_relative 'config'
require_relative 'repository'
require_relative 'status'

module PuppetX
  module Galera
    module Backup
      # Decides whether a node may take a key. Only a placeholder or a changed key makes it read the repository.
      class KeyCheck
        SECONDS = 60

        # +present+: the Config that +wanted+ replaces, or nil.
        def initialize(wanted, present)
          @wanted = wanted
          @working = (present.key if present && present.place == wanted.place)
        end

        def call
          return if @wanted.key == @working

          placeholder = Placeholder.find(@wanted.key)
          error = (obstacle if placeholder || @working) or return
          Placeholder.refuse('the key', @wanted.key)
          return unless error.is_a?(WrongKey) || used?

          raise Error.new("the node keeps its present key, because the new one has failed its test: #{error.text}",
                          'correct the key, or give a new key a new repository; if the old repository is gone for ' \
                          "good, delete #{Config.path(@wanted.name)}")
        end

        private

        def obstacle
          Timeout.timeout(SECONDS) { Repository.new(@wanted).check_present }
          nil
        rescue Error => e
          e
        rescue Timeout::Error
          Error.new("the repository has not answered in #{SECONDS} s")
        end

        # A share that is not mounted looks like a repository that was never created.
        def used?
          @wanted.replica || @wanted.binlogs? || Status.new(@wanted.name).read['repository']
        end
      end
    end
  end
end
