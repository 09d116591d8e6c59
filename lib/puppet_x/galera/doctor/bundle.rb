# frozen_string_literal: true

require 'json'
require 'time'
require_relative '../system/durable'
require_relative 'facts'

module PuppetX
  module Galera
    module Doctor
      # The file for a bug report. It has only the fields named here, and no log: MariaDB's errors can quote rows.
      class Bundle
        CLUSTER = %w[cluster plan health state size bootstrapped paused].freeze
        MEMBER = %w[certname role plan state health position old_position replication heard_ms watched agent pause
                    rebuild planned].freeze
        BACKUP = %w[name count oldest newest verified due_ms restorable].freeze
        ENTRY = %w[check code severity members member at_ms].freeze
        # The module's messages quote errors, resource titles and operators' reasons only after one of these.
        QUOTED = /(?:: |; | \(|\[).*/m.freeze

        attr_reader :path

        def initialize(path)
          @path = File.expand_path(path)
          raise ArgumentError, taken if File.exist?(@path)
          raise ArgumentError, "--bundle: the directory of #{@path} is missing" unless Dir.exist?(File.dirname(@path))
        end

        # +results+: of the members' checks, by certname.
        def write(report, results, overview:, orchestrators:, timeline:)
          content = { 'time' => Time.now.utc.iso8601, 'host' => Facts.host }.merge(
            orchestrators.slice('store', 'orchestrators'), cluster(overview, results),
            report.slice('findings', 'unchecked').merge('history' => timeline).transform_values { |all| headlines(all) }
          )
          Durable.write_once(path, "#{JSON.pretty_generate(content)}\n", mode: 0o600) or raise ArgumentError, taken
        rescue SystemCallError => e
          raise Puppet::Error, "cannot write the bundle: #{e.message}"
        end

        private

        def taken
          "--bundle: #{path} exists; name a new file"
        end

        def cluster(overview, results)
          members = overview['members'].map do |row|
            row.slice(*MEMBER).merge('facts' => results.dig(row['certname'], 'facts'))
          end
          backups = overview['backups'].to_a.map { |one| one.slice(*BACKUP) }
          overview.slice(*CLUSTER).merge('members' => members, 'backups' => backups)
        end

        def headlines(entries)
          entries.map { |one| one.slice(*ENTRY).merge('text' => one['text'].sub(QUOTED, '')) }
        end
      end
    end
  end
end
