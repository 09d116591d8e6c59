# frozen_string_literal: true

require 'json'
require 'time'
require_relative '../mariadb/release'
require_relative 'error'
require_relative 'rehearsal_result'
require_relative 'replay_settings'
require_relative 'system_zone'
require_relative 'time_zone'

module PuppetX
  module Galera
    module Backup
      # What is known about one backup. manifest.json is written last, so a backup without it does not exist, and only
      # its format ever changes. verification.json has the result of the last verification.
      class Manifest
        FORMAT = 1
        # The same fields. Release 0.3.0 leaves such a backup alone.
        LONG_TERM_FORMAT = 2
        FOLDER = 'backups'
        ID = /\A\d{8}T\d{6}Z\z/.freeze
        DATA = 'data.xb.zst'
        FILE = 'manifest.json'
        VERIFICATION = 'verification.json'
        REHEARSAL = 'rehearsal.json'
        # A server needs the same values to use the data.
        SETTINGS = %w[innodb_page_size lower_case_table_names aria_block_size].freeze

        def self.id_for(time)
          time.getutc.strftime('%Y%m%dT%H%M%SZ')
        end

        def self.path(id, file = nil)
          [FOLDER, id, *file].join('/')
        end

        # +fields+ and +verification+: the contents of the two files. +problem+: what is wrong with its files.
        def initialize(fields, verification = nil, problem: nil, rehearsal: nil)
          @rehearsal = rehearsal
          @fields = fields
          @verification = verification || {}
          @problem = problem
        end

        # size: of the compressed data, to which sha256 belongs. data_size: unpacked. started_by: see Server::Status.
        # binlog: 'file' and 'position' of the source's binary log at the seqno, nil if it wrote none.
        # request: the id of the job, if an operator asked for the backup.
        %w[id cluster member state_uuid seqno started_by version size data_size sha256 binlog request].each do |field|
          define_method(field) { @fields[field] }
        end

        # The code of a fault that its member had, such as 'comparison_failed'
        def fault
          @fields['fault']
        end

        def started
          parse_time(@fields['started'] || id)
        end

        # When the data was at its seqno, or a moment later.
        def time
          parse_time(@fields['time'] || id)
        end

        def release
          Release.parse(version)
        end

        def settings
          @fields['settings'] || {}
        end

        def replay_settings
          ReplaySettings.new(@fields['replay_settings'])
        end

        # See ClientSettings.
        def client_settings
          @fields.fetch('client_settings', {})
        end

        # nil if release 0.5.0 or older has made it.
        def system_zone
          SystemZone.new(@fields['system_zone']) if @fields['system_zone']
        end

        # Each as NAME=LIBRARY
        def plugins
          @fields.fetch('plugins', [])
        end

        # See UnreplicatedTables.
        def unreplicated
          @fields.fetch('unreplicated', [])
        end

        # Whether neither the schedule nor an operator has asked for it.
        def extra?
          @fields['extra'] == true
        end

        # Whether it is kept without its binary logs, as a daily, weekly or monthly backup.
        def long_term?
          @fields['format'] == LONG_TERM_FORMAT
        end

        # The RehearsalResult of a replay up to this backup, or nil.
        def rehearsal
          RehearsalResult.from_h(@rehearsal)
        end

        def log_bin?
          !binlog.nil?
        end

        # Why it cannot be used, or nil.
        def problem
          @problem || @verification['problem']
        end

        def damaged?
          !problem.nil?
        end

        # Whether it can be restored, although some of its tables may be corrupt.
        def whole?
          @problem.nil? && (!damaged? || @verification['whole'] == true)
        end

        def failed_verification?
          @verification.key?('problem')
        end

        # When it was last verified with success, or nil.
        def verified
          parse_time(@verification['time']) if @verification['time'] && !damaged?
        end

        def verified?
          !verified.nil?
        end

        def with(verification)
          self.class.new(@fields, verification, rehearsal: @rehearsal)
        end

        def path(file = nil)
          self.class.path(id, file)
        end

        # Arguments for a private server on the unpacked data. Without its grant tables it does not read mysql.plugin.
        def server_options
          settings.slice(*SETTINGS).merge(replay_settings.static)
                  .map { |name, value| "--#{name.tr('_', '-')}=#{value}" } +
            plugins.map { |plugin| "--plugin-load-add=#{plugin}" } + [TimeZone::OPTION]
        end

        def to_h
          @fields.merge('release' => release&.to_s, 'verified' => verified&.iso8601, 'problem' => problem,
                        'rehearsal' => @rehearsal, 'long_term' => long_term?)
        end

        private

        def parse_time(text)
          text.match?(ID) ? Time.strptime(text, '%Y%m%dT%H%M%S%z').utc : Time.iso8601(text)
        end
      end
    end
  end
end
