# frozen_string_literal: true

require 'fileutils'
require_relative '../system/durable'

module PuppetX
  module Galera
    # A directory with the newest copies of the orchestrator's store. They hold the clusters' secrets, so only their
    # owner can read them.
    class StoreCopies
      DIRECTORY = '/var/backups/plan-orchestrator'
      KEEP = 48
      NAME = /\Astore-\d{8}T\d{6}Z\.sqlite\z/.freeze
      LATEST = 'latest.sqlite'
      MAGIC = "SQLite format 3\0".b.freeze

      def initialize(directory: nil, keep: nil)
        @directory = File.expand_path(directory || DIRECTORY)
        @keep = Integer((keep || KEEP).to_s, 10, exception: false)
        raise ArgumentError, "--keep must be a number of copies, at least 1, not '#{keep}'" unless @keep&.positive?
      end

      # Returns the path. Older copies are removed only after the new one is on disk.
      def add(bytes, time: Time.now)
        raise Puppet::Error, 'The orchestrator sent an incomplete store; no copy was made' unless whole?(bytes)

        name = time.getutc.strftime('store-%Y%m%dT%H%M%SZ.sqlite')
        FileUtils.mkdir_p(@directory, mode: 0o700)
        Durable.write(path(name), bytes, mode: 0o600)
        link_latest(name)
        expire(name)
        path(name)
      rescue SystemCallError => e
        raise Puppet::Error, "Cannot keep a copy of the store in #{@directory}: #{e.message}"
      end

      def preview
        "copies the store to #{@directory}, and deletes all but the newest #{@keep} copies there"
      end

      private

      # Net::HTTP does not notice a body that ends early. SQLite's header has the size and the number of pages.
      def whole?(bytes)
        magic, page_size, pages = bytes.to_s.unpack('a16na10N').values_at(0, 1, 3)
        magic == MAGIC && !pages.nil? && bytes.bytesize == pages * (page_size == 1 ? 65_536 : page_size)
      end

      def link_latest(name)
        draft = path("#{LATEST}.#{Process.pid}")
        FileUtils.ln_sf(name, draft)
        File.rename(draft, path(LATEST))
        Durable.sync_directory(@directory)
      end

      # The new copy stays even if the clock was set back.
      def expire(newest)
        others = Dir.children(@directory).grep(NAME).sort.reverse - [newest]
        FileUtils.rm(others.drop(@keep - 1).map { |name| path(name) })
      end

      def path(name)
        File.join(@directory, name)
      end
    end
  end
end
