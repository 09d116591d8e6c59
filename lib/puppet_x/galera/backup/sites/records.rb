# frozen_string_literal: true

require 'json'
require 'securerandom'
require_relative '../error'

module PuppetX
  module Galera
    module Backup
      module Sites
        # What two sites tell each other through the repository, in files sites/KIND_ID_HOST.json that never change:
        #
        #   demoted     this member has stopped for the demotion ID, at this position
        #   promoting   this replica is about to take writes
        #   promoted    it does
        #   withdrawn   the demotion or promotion ID no longer counts
        #
        # Each side writes before it lists, so of a member that starts and a replica that is promoted, at least one sees
        # the other. All files are in one folder, because a write to it also ends an NFS client's cached listing.
        class Records
          FOLDER = 'sites'
          NAME = %r{\Asites/(demoted|promoting|promoted|withdrawn)_([\h-]+)_[^/]+\.json\z}.freeze

          def initialize(repository)
            @repository = repository
          end

          def host
            @repository.config.member
          end

          def add(kind, id, fields = {})
            @repository.check_present
            record = fields.merge('kind' => kind, 'id' => id, 'host' => host)
            name = [kind, id, host.gsub(/[^\w.-]/, '-')[0, 150]].join('_')
            @repository.write("#{FOLDER}/#{name}.json", JSON.generate(record))
          end

          # Withdraws an id that nobody has used.
          def check_writable
            add('withdrawn', SecureRandom.hex(8))
          end

          # Those that were not withdrawn
          def current
            @repository.check_present
            all = @repository.list(FOLDER).keys.grep(NAME)
            withdrawals, others = all.partition { |path| path[NAME, 1] == 'withdrawn' }
            withdrawn = withdrawals.map { |path| path[NAME, 2] }
            paths = others.reject { |path| withdrawn.include?(path[NAME, 2]) }
            texts = @repository.read_all(paths)
            paths.map { |path| JSON.parse(texts.fetch(path) { raise Error.new("cannot read #{path}", 'try again') }) }
          end

          # With those that are only about to happen
          def promotions
            current.reject { |record| record['kind'] == 'demoted' }
          end

          def promotion
            current.find { |record| record['kind'] == 'promoted' }
          end

          def withdraw(records)
            records.map { |record| record.fetch('id') }.uniq.each { |id| add('withdrawn', id) }
          end

          # Raises unless each site sees the other's files at once.
          def check_coherent
            problem = @repository.storage.incoherence
            raise problem if problem
          end

          def place
            "the folder #{FOLDER} of #{@repository.location}"
          end
        end
      end
    end
  end
end
