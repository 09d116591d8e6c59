# frozen_string_literal: true

require_relative '../../system/option_values'
require_relative '../error'
require_relative 'skips'

module PuppetX
  module Galera
    module Backup
      module Logs
        # What a user asks a restore for, checked.
        class Request
          POSITION = Skips::POSITION
          ENDS = { 'until' => '--until', 'until_seqno' => '--until-seqno', 'latest' => '--latest' }.freeze

          # +time+ is a Time. +statements+: how many after +seqno+.
          attr_reader :backup, :time, :seqno, :statements, :skips

          def initialize(options)
            given = ENDS.select { |name, _| options[name] }.values
            raise Error.new("#{given.join(' and ')} exclude each other", 'give one of them') if given.size > 1

            @backup = options['backup']
            @latest = options['latest']
            @time = OptionValues.past_time(options['until'], '--until') if options['until']
            @seqno, @statements = position(options['until_seqno']) if options['until_seqno']
            @skips = Skips.new(options['skip'])
            raise Error.new('--skip needs an end', 'add --latest, --until or --until-seqno') if skips.any? && !replay?
          rescue ArgumentError => e
            raise Error, e.message
          end

          def latest?
            @latest ? true : false
          end

          def replay?
            latest? || !(time || seqno).nil?
          end

          private

          def position(text)
            found = POSITION.match(text.to_s)
            return found.captures.map(&:to_i) if found

            raise Error.new("--until-seqno #{text.inspect} is not a position",
                            "give a seqno, or SEQNO+COUNT as 'puppet galera statements' prints it")
          end
        end
      end
    end
  end
end
