# frozen_string_literal: true

require_relative '../backup/logs/local_writes'

module PuppetX
  module Galera
    module Replica
      # What a statement can do to the replica's rows, by its Backup::Logs::StatementText.
      module Statement
        NAME = /(?:`[^`]*`|[\w$.])+/.freeze
        INDEX = /(ADD\ (INDEX|KEY)(\ #{NAME})?\ ?\([^()]*\)|DROP\ (INDEX|KEY)\ #{NAME}|
                  (ALGORITHM|LOCK)\ ?=\ ?\w+)/xi.freeze
        KEEPS_ROWS = /\A(GRANT\b|REVOKE\b|SET\ (PASSWORD|DEFAULT\ ROLE)|
                       ALTER\ TABLE\ #{NAME}\ #{INDEX}(,\ ?#{INDEX})*\z|
                       (CREATE|ALTER|DROP|RENAME)(\ OR\ REPLACE|\ (DEFINER|ALGORITHM)\ ?=\ ?\S+|\ SQL\ SECURITY\ \w+)*
                       \ (USER|ROLE|EVENT|VIEW|TRIGGER|PROCEDURE|FUNCTION|PACKAGE|INDEX)\b)/xi.freeze

        def self.changes_nothing?(group)
          group.standalone && Backup::Logs::LocalWrites::NO_CHANGE.match?(Backup::Logs::LocalWrites.text_of(group))
        end

        # Quoted and with its schema, if the names are plain
        def self.altered_table(group)
          found = Backup::Logs::LocalWrites.text_of(group).match(/\AALTER TABLE (?:(`?)(\w+)\1\.)?(`?)(\w+)\3 ADD /i)
          schema = found && (found[2] || group.schema.to_s[/\A[\w-]+\z/])
          "`#{schema}`.`#{found[4]}`" if found && schema
        end

        # Whether the cluster's later rows fit a server with and without it
        def self.keeps_rows?(text)
          KEEPS_ROWS.match?(text)
        end
      end
    end
  end
end
