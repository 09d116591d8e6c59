# frozen_string_literal: true

require_relative '../replica/former_member'
require_relative '../replica/lock'
require_relative '../replica/promotion'

module PuppetX
  module Galera
    module Cli
      # `puppet galera promote --undo`: on the promoted server, or with --force on another node if that server is gone.
      class UndoPromotion
        NEXT = "half a minute later the first site may start again: run 'puppet galera start' there"

        def initialize(options)
          @options = options
          @host = Replica::Host.load if Replica::Host.declared?
        end

        # Returns sentences.
        def call(apply:)
          host = @host
          return withdraw(apply) if !host || Replica::FormerMember.new(host).present?

          host.promoted? || host['claims'] ? close(host, apply) : withdraw(apply)
        end

        private

        def close(host, apply)
          if apply
            Replica::Lock.take do
              Replica::Closing.new(host).call if host.promoted?
              Replica::Promotion.new(host).resume
            end
          end
          ['the server stops, and becomes a replica again',
           'WARNING: its writes since the promotion stay only in a kept copy', NEXT]
        end

        def withdraw(apply)
          config = @host&.config || Backup::Config.only(@options[:title])
          records = Backup::Sites::Records.new(Backup::Repository.new(config))
          promotions = Backup::Sites::Deadline.new.call { records.promotions }
          return ["no replica of #{config.cluster} is promoted"] if promotions.empty?

          names = promotions.map { |record| record['host'] }.uniq.join(', ')
          unless @options[:force]
            raise AdvisedError.new("#{names} was promoted",
                                   'run this there if it is still a single server, or add --force if its site is gone')
          end

          records.withdraw(promotions) if apply
          ["the promotion of #{names} no longer counts",
           'WARNING: if that server or its cluster still runs, both sites take writes', NEXT]
        end
      end
    end
  end
end
