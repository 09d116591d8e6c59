# frozen_string_literal: true

require 'fileutils'
require_relative '../system/account_files'
require_relative '../system/bytes'
require_relative '../system/disk'
require_relative '../system/command'
require_relative '../mariadb/datadir'
require_relative '../system/durable'
require_relative 'copy_place'
require_relative 'external_files'

module PuppetX
  module Galera
    # Copies of a data directory that were made before a full state transfer replaced it. They lie beside it, as
    # `mysql.diverged-20261226T010203Z`, until an operator removes them. That is a link if the copy is elsewhere.
    class KeptCopies
      # No copy was made, and the message says why.
      class NotKept < StandardError; end

      SUFFIX = '.diverged-'
      # Of a copy that has only the tables that Galera does not replicate
      PARTIAL = '-local-tables'
      # Of a copy from a rebuild that the cluster has begun by itself. That member had no rows of its own as far as a
      # comparison shows, so the next copy takes its place.
      REPAIR = '-repair'
      UNFINISHED = 'unfinished'
      # A member that is rejected again and again needs an operator, not more copies.
      MOST = 3
      COPY_TIMEOUT = Command::Stall.new(3600).freeze

      # +server+: its settings may put files elsewhere. +directory+: where copies go, if not beside the data.
      # +rebuild+: the id of the one for which a copy is made (plans/cluster/repairs.plan).
      def initialize(datadir, server: nil, directory: nil, rebuild: nil)
        @suffix = rebuild.to_s.start_with?('repair.') ? REPAIR : ''
        @datadir = datadir
        @server = server
        @directory = directory
      end

      def paths
        names = Dir.children(parent).select { |name| name.start_with?(prefix) && !name.end_with?(UNFINISHED) }
        found = names.sort.map { |name| File.join(parent, name) }
        found.select { |path| File.exist?(path) }.map { |path| File.realpath(path) }
      rescue Errno::ENOENT, Errno::ENOTDIR
        []
      end

      # Raises NotKept unless another copy fits. Without +clean+ it removes no unfinished copy, which may be in use.
      def check(clean: true)
        whole = paths.reject { |path| path.end_with?(PARTIAL, REPAIR) }
        if whole.size >= MOST && @suffix != REPAIR
          raise NotKept, "there are #{whole.size} copies already, the oldest in #{whole.first}"
        end

        check_room(entries + external.values, clean: clean, freed: repair_copies)
      end

      # Returns the path of the new copy, which is on disk by then. No server may run meanwhile.
      def make
        check
        remove_repair_copies
        create do
          copy_entries
          copy_external
          publish(@suffix)
        end
      end

      # Returns the path of a copy with the tables in +archive+, or nil if the data directory has the same.
      def unpack(archive)
        check_room([archive])
        create do
          run(*as_owner, 'tar', '--extract', "--file=#{archive}", "--directory=#{unfinished}")
          publish(PARTIAL) unless Dir.glob('*/*.{MYD,MAD,CSV,ARZ}', base: unfinished).all? { |name| unchanged?(name) }
        end
      end

      private

      # Beside the data itself, if the data directory is a link to another volume.
      def source
        @source ||= File.realpath(@datadir.path)
      end

      def parent
        File.dirname(source)
      end

      def place
        @directory || parent
      end

      def prefix
        "#{File.basename(source)}#{SUFFIX}"
      end

      def unfinished
        File.join(place, "#{prefix}#{UNFINISHED}")
      end

      def entries
        names = Dir.children(source).grep_v(/\A\.(snapshot|galera-)/) - ['galera.cache', 'lost+found']
        names.map { |name| File.join(source, name) }
      end

      def external
        Gate::ExternalFiles.of(source, @server)
      end

      def repair_copies
        paths.select { |path| path.end_with?(REPAIR) && File.identical?(File.dirname(path), place) }
      end

      def remove_repair_copies
        repair_copies.each do |path|
          folder.remove(path)
          FileUtils.rm_f(File.join(parent, File.basename(path))) # its link
          Puppet.notice("removed #{path}, the copy from an earlier repair")
        end
      rescue SystemCallError, AdvisedError => e
        raise NotKept, e.message
      end

      # du fails for a file that a running server removes meanwhile, and still prints the total.
      def size_of(files)
        return 0 if files.empty?

        Command.run('du', '--summarize', '--total', '--block-size=1', '--dereference-args', '--', *files,
                    timeout: COPY_TIMEOUT).out.lines.last.to_i
      end

      def check_room(files, clean: true, freed: [])
        folder.remove(unfinished) if clean
        room = [Disk.room(place) + size_of(freed), 0].max
        folder.check
        needed = size_of(files)
        return if needed <= room

        raise NotKept, "a copy needs #{Backup::Bytes.text(needed)}, and #{place} has room for " \
                       "#{Backup::Bytes.text(room)}"
      rescue SystemCallError, AdvisedError => e
        raise NotKept, e.message
      end

      def create
        folder.make(unfinished)
        yield
      rescue SystemCallError, AdvisedError => e
        raise NotKept, e.message
      ensure
        folder.remove(unfinished)
      end

      def folder
        CopyPlace.new(place, account)
      end

      def account
        @account ||= AccountFiles.of(source)
      end

      # Root must not follow the links of the server's account.
      def as_owner
        account.command
      end

      # The package and operators leave files that only root can read. Root copies those, and enters no folder.
      def copy_entries
        roots, others = entries.partition { |path| File.lstat(path).then { |stat| stat.file? && stat.uid.zero? } }
        copy = %w[cp --no-dereference --preserve=all --reflink=auto --remove-destination]
        if !File.writable?(unfinished)
          others += readable(roots)
        elsif roots.any?
          account.pin(unfinished) { |target| run(*copy, '-t', target, '--', *roots) }
        end
        run(*as_owner, *copy, '--recursive', '-t', unfinished, '--', *others) if others.any?
      end

      # For a share that root cannot write to. What the server cannot read is not its data.
      def readable(files)
        open, closed = files.partition { |path| Command.run(*as_owner, 'test', '-r', path).ok? }
        Puppet.notice("the copy in #{place} lacks #{closed.join(', ')}, which only root can read") if closed.any?
        open
      end

      # A linked schema comes first, so that nothing is written through its link.
      def copy_external
        external.sort.each do |name, path|
          target = File.join(unfinished, name)
          run(*as_owner, 'rm', '-f', '--', target, target.sub(/\.ibd\z/, '.isl'))
          run(*as_owner, 'cp', '--recursive', '--dereference', '--reflink=auto', '--', path, target)
        end
      end

      def unchanged?(name)
        Command.run(*as_owner, 'cmp', '-s', File.join(unfinished, name), File.join(source, name),
                    timeout: COPY_TIMEOUT).ok?
      end

      def publish(suffix)
        name = "#{prefix}#{Time.now.utc.strftime('%Y%m%dT%H%M%SZ')}#{suffix}"
        target = File.join(place, name)
        run(*as_owner, 'sync', '--file-system', unfinished, timeout: Disk::SYNC_TIMEOUT)
        File.symlink(target, File.join(parent, name)) unless File.identical?(place, parent)
        folder.rename(unfinished, target)
        Durable.sync_directory(parent)
        target
      end

      def run(*command, timeout: COPY_TIMEOUT)
        result = Command.run(*command, timeout: timeout)
        raise NotKept, result.complaint.lines.first.strip unless result.ok?
      end
    end
  end
end
