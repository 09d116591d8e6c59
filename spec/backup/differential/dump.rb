# frozen_string_literal: true

require 'open3'

module Differential
  # What mariadb-dump prints of a server's accounts and schemas.
  module Dump
    OPTIONS = %w[--no-defaults --skip-ssl --compact --skip-lock-tables --skip-extended-insert --hex-blob --routines
                 --events --dump-history --system=users --all-databases --ignore-database=mysql
                 --ignore-table-data=shop.local_1 --ignore-table-data=shop.local_2].freeze
    # These differ between the members of any cluster.
    OWN = / AUTO_INCREMENT=\d+|(?<=PRESERVE )(ENABLE|DISABLE ON SLAVE|DISABLE)/.freeze
    # Such rows have the ids of each server's own transactions, so only their number counts.
    BY_TRANSACTION = /unsigned GENERATED ALWAYS AS ROW START.*?(?=^CREATE |\z)/m.freeze

    # How often each line occurs in each schema. A RENAME that fails still quotes a table's name in its triggers.
    # +force+: it goes on after an object that it cannot read.
    def self.of(socket, force: false)
      out, errors, status = Open3.capture3('mariadb-dump', *OPTIONS, *('--force' if force), "--socket=#{socket}")
      raise errors unless status.success? || (force && out.include?('CREATE DATABASE'))

      shared = out.scrub.gsub(OWN, '').gsub(BY_TRANSACTION) { |table| table.gsub(/^INSERT INTO \S+\K.*/, '') }
      lines = shared.gsub(/ TRIGGER .*/) { |text| text.delete('`"') }.lines(chomp: true)
      schema = 'mysql'
      lines.map { |line| "#{schema = line[/\A(?:USE|CREATE DATABASE) .*?`(.*?)`/, 1] || schema}: #{line}" }
           .grep_v(/galera_replica/).tally
    end

    # The lines in which +restored+ agrees with no member.
    def self.differences(restored, members)
      [restored, *members].flat_map(&:keys).uniq.filter_map do |line|
        counts = members.map { |dump| dump.fetch(line, 0) }
        count = restored.fetch(line, 0)
        "#{count} times instead of #{counts.uniq.join(' or ')}: #{line[0, 300]}" unless counts.include?(count)
      end
    end
  end
end
