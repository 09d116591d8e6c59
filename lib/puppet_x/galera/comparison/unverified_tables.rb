# frozen_string_literal: true

require 'digest'
require 'fileutils'
require_relative '../system/durable'

module PuppetX
  module Galera
    class Comparison
      # The tables that this member's watcher has marked after DDL (native/watch/tables/table_store.h).
      #
      # A comparison claims the marks before its snapshot, so DDL during the comparison leaves a new one. The watcher
      # counts a claimed mark like any other.
      class UnverifiedTables
        DIRECTORY = '/var/lib/galera-watch'

        def initialize(directory = DIRECTORY)
          @directory = directory
        end

        # The keys of the tables, by what must be compared: 'rows' or only the 'definition'.
        def claim
          each_file('{unverified,changed}/*.{rows,definition}') { |path| File.rename(path, "#{path}.claimed") }
          %w[rows definition].to_h do |what|
            [what, each_file("{unverified,changed}/*.#{what}.claimed") { |path| File.read(path) }]
          end
        end

        # Marks these tables for the next comparison.
        def keep(keys)
          keys.each do |key|
            FileUtils.mkdir_p(File.join(@directory, 'unverified'))
            Durable.write(File.join(@directory, 'unverified', "#{Digest::SHA256.hexdigest(key)}.rows"), key,
                          mode: 0o600)
          end
        end

        # The +differing+ tables are compared again anyway, so their samples need not start a further job.
        def release(differing)
          each_file('{unverified,changed}/*.claimed') { |path| File.unlink(path) }
          each_file('sampled/*.rows') { |path| File.unlink(path) if differing.include?(File.read(path)) }
        end

        # By the key of a table, the columns that recent DDL may have filled. Their names are in hexadecimal.
        def filled_columns
          each_file('filled/*.columns') { |path| File.read(path).split }.to_h { |key, *columns| [key.to_s, columns] }
        end

        private

        def each_file(pattern)
          Dir.glob(pattern, base: @directory).filter_map do |name|
            yield File.join(@directory, name)
          rescue Errno::ENOENT
            nil # the watcher has just removed it for its age
          end
        end
      end
    end
  end
end
