# frozen_string_literal: true

require 'digest'
require_relative 'catalog'
require_relative 'definitions'
require_relative 'session'

module PuppetX
  module Galera
    class Comparison
      # All that a server contains, except the Exclusions: what `compare` and rehearsals check.
      #
      # The outline is the users' schemas and tables, with columns, indexes and rows. It is the same in all releases of
      # MariaDB and of this module. The key of any other entry begins with its kind and a colon.
      module Description
        # Raise it when the same data gets other entries or digests.
        FORMAT = 1
        ABORTED_BY_DDL = [1213, 1317].freeze
        ATTEMPTS = 10

        # An entry without rows. The others are a Table.
        class Definition
          attr_reader :key, :summary
          alias version summary

          def initialize(key, text)
            @key = key
            @summary = { 'definition' => Digest::SHA256.hexdigest(text)[0, 16] }
          end

          def rows?
            false
          end
        end

        def self.outline?(key)
          !key.include?(':')
        end

        # {key => entry} of a member, during DDL. Yields while it waits.
        def self.read(server, &tick)
          despite_ddl(server) { |session| read_in(session, &tick) }
        end

        # Yields a session that escapes its values, and another one if DDL aborts that.
        def self.despite_ddl(server, attempts = ATTEMPTS, &block)
          Session.new(server, raw: false).until_closed(&block)
        rescue Session::Failed => e
          ABORTED_BY_DDL.include?(e.number.to_i) && (attempts -= 1).positive? ? retry : raise
        end

        # +session+ must escape its values.
        def self.read_in(session, &tick)
          system, outline = Catalog.read_in(session, &tick).values.partition(&:system?)
          system.reject! { |table| excluded?(table.name) }
          tables = outline.select(&:type) + system
          definitions = Definitions.new(session, tick).read(tables).map { |key, text| Definition.new(key, text) }
          histories = tables.select { |table| table.type == 'SYSTEM VERSIONED' }.map { |table| table.as('history') }
          [*outline, *system.map { |table| table.as('system') }, *histories, *definitions].to_h { |one| [one.key, one] }
        end

        def self.excluded?(name)
          name.match?(Exclusions::TABLES) || Definitions::SOURCES.key?("mysql.#{name}")
        end
        private_class_method :excluded?
      end
    end
  end
end
