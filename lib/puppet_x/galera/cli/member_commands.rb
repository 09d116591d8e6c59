# frozen_string_literal: true

require_relative '../system/option_values'
require_relative '../backup/config'
require_relative '../backup/logs/statements'
require_relative '../backup/private_copy'
require_relative '../backup/repository'
require_relative '../system/duration'

module PuppetX
  module Galera
    module Backup
      # Reads the command lines of `puppet galera statements` and `restore_copy`, and runs the command.
      class MemberCommands
        include OptionValues

        TARGET = %i[backup until until_seqno latest skip].freeze

        def initialize(*names, options)
          raise ArgumentError, 'name at most one galera::backup' if names.size > 1

          @name = names.first
          @options = options
        end

        def statements
          raise ArgumentError, '--within needs --around' if @options[:within] && !@options[:around]

          window = @options[:within] && Duration.seconds('--within', @options[:within])
          filters = { around: around(window || Logs::Statements::DEFAULT_WINDOW), window: window, match: match,
                      transactions: @options[:transactions], limit: limit }
          Logs::Statements.new(repository, **filters).call
        end

        def restore_copy
          if @options[:remove]
            refuse_with('--remove', *TARGET, :directory, :from)
            return @options[:noop] ? PrivateCopy.new.preview_removal : PrivateCopy.new.remove
          end

          request = @options.slice(*TARGET).transform_keys(&:to_s)
          directory = @options[:directory]
          return PrivateCopy.new.preview(repository, request, directory: directory) if @options[:noop]

          PrivateCopy.new.create(repository, request, ->(text) { $stderr.write("#{text}\n") }, directory: directory)
        end

        private

        def repository
          from = @options[:from]
          raise ArgumentError, '--from needs the title of a cluster' if from && !from.match?(/\A\w[\w.-]*\z/)

          config = Config.only(@name)
          Repository.new(config, cluster: from || config.cluster)
        end

        def around(window)
          @options[:around] && OptionValues.recent_time(@options[:around], '--around', latest: Time.now + window)
        end

        def match
          @options[:match] && String.new(@options[:match], encoding: Encoding::UTF_8).scrub('?')
        end

        def limit
          text = @options[:limit] or return
          return Integer(text, 10) if text.match?(/\A[1-9]\d{0,8}\z/)

          raise ArgumentError, "--limit must be a positive number, not #{text.inspect}"
        end
      end
    end
  end
end
