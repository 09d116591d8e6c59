# frozen_string_literal: true

require 'json'
require_relative 'error'
require_relative 'location'

module PuppetX
  module Galera
    module Backup
      # The settings of one galera::backup on this member, with its secrets. The type galera_backup writes them.
      class Config
        DIRECTORY = '/etc/galera-backup'
        DEFAULTS = { 'service' => 'mariadb', 'user' => 'mysql', 'schedule' => 'daily', 'keep' => 7, 'verify' => true,
                     'binlogs' => false, 'work_directory' => '/var/lib/galera-backup', 'delete' => true,
                     'rclone_options' => {}, 'keep_daily' => 0, 'keep_weekly' => 0, 'keep_monthly' => 0 }.freeze

        class << self
          def path(name)
            File.join(DIRECTORY, "#{name}.json")
          end

          def names
            Dir.children(DIRECTORY).grep(/\.json\z/).map { |file| File.basename(file, '.json') }.sort
          rescue Errno::ENOENT
            []
          rescue Errno::EACCES
            raise Error.new("cannot read #{DIRECTORY}", 'run this as root')
          end

          def load(name)
            raise undeclared(name) unless names.include?(name)

            new(JSON.parse(File.read(path(name), encoding: Encoding::UTF_8)))
          rescue JSON::ParserError # its message quotes the file, which has the key
            raise Error.new("#{path(name)} is damaged", "run 'puppet agent -t'"), cause: nil
          end

          def all
            names.map { |name| self.load(name) }
          end

          # The one with this name, or without a name the only one.
          def only(name = nil)
            return self.load(name) if name

            found = names
            raise undeclared(nil) if found.empty?
            raise Error.new('this node has several galera::backup', "name one: #{found.join(', ')}") if found.size > 1

            self.load(found.first)
          end

          private

          def undeclared(name)
            advice = names.empty? ? 'use a member that declares one' : "it has: #{names.join(', ')}"
            Error.new(['this node has no galera::backup', name&.inspect].compact.join(' '), advice)
          end
        end

        def initialize(values)
          @values = DEFAULTS.merge(values.compact)
        end

        # keep_for, max_age and rehearse_every are seconds.
        %w[name cluster member service user repository key schedule keep keep_for max_age work_directory
           keep_daily keep_weekly keep_monthly
           upload_rate rehearse_every agent_statedir s3_endpoint s3_region s3_access_key_id s3_secret_access_key
           s3_session_token s3_proxy rclone_options sftp_host_keys sftp_private_key sftp_password].each do |field|
          define_method(field) { @values[field] }
        end

        # Equal for two that have the same repository
        def place
          [(s3_endpoint if repository.start_with?('s3:')), Location.new(repository, cluster).to_s]
        end

        def fenced?
          @values['fenced'] == true
        end

        # The further settings of galera::replica; nil on a member.
        def replica
          @values['replica']
        end

        # In bytes, or nil.
        def restore_memory
          size = @values['restore_memory'] or return
          size.to_i << (size.end_with?('G') ? 30 : 20)
        end

        def verify?
          @values['verify']
        end

        def binlogs?
          @values['binlogs']
        end

        def replicas?
          @values['replicas'] == true
        end

        def delete?
          @values['delete']
        end

        # The past time at which a versioned bucket is read, or nil.
        def version_at
          rclone_options['s3-version-at']
        end

        # Ruby puts this into some error messages.
        def inspect
          "#<#{self.class} #{name}>"
        end
      end
    end
  end
end
