# frozen_string_literal: true

require 'rbconfig'

module PuppetX
  module Plan
    # Finds and loads the native library (`plan_engine.so`), which is the same for every Ruby. It is loaded when the
    # first process of a run starts and never earlier: not when type files are loaded (Puppet Server reads them with a
    # Ruby that cannot load it), not in the parent of a forking daemon.
    module Native
      FILE = 'plan_engine.so'

      # The library is missing or does not fit. The message says what is wanted and what is there.
      class Missing < Puppet::Error; end

      # The file itself is tried; a folder without it is as good as no folder.
      DIRECTORY = File.expand_path('../../galera/native', __dir__)

      module_function

      # Loads the library once; raises Missing.
      def load
        return if defined?(::PlanEngine::Session)

        path = File.join(DIRECTORY, flavour, FILE)
        raise Missing, complaint('is missing') unless File.file?(path)
        raise Missing, complaint('is truncated', 'Install the module again on the Puppet Server') if truncated?(path)

        require path
      rescue LoadError, SystemCallError => e
        mount = noexec(path)
        raise Missing, complaint("cannot be loaded: #{e.message.lines.first.to_s.chomp}") unless mount

        raise Missing, complaint("cannot be loaded: #{mount} is mounted with noexec",
                                 'Remount it without noexec, or set libdir in puppet.conf to a directory on another ' \
                                 'file system')
      end

      # <processor>-<libc>, as in "x86_64-gnu".
      def flavour(config = RbConfig::CONFIG)
        libc = config['host_os'].to_s.include?('musl') ? 'musl' : 'gnu'
        "#{config['target_cpu']}-#{libc}"
      end

      def available
        Dir.glob(File.join(DIRECTORY, '*', FILE)).map { |path| File.basename(File.dirname(path)) }.sort
      end

      # The dynamic linker maps a truncated library, and SIGBUS then ends the whole agent run without a report. The
      # header of a 64-bit ELF file gives the place of the section headers, which are its last part.
      def truncated?(path)
        magic, offset, entry_size, entries = File.binread(path, 64).to_s.ljust(64, "\0").unpack('a5 @40 Q @58 S S')
        magic == "\x7FELF\x02" && File.size(path) < offset + (entry_size * entries)
      end

      # The file system that the file is on, when nothing on it may be executed, as on /var of a hardened host. The
      # dynamic linker only says that it "failed to map segment".
      def noexec(path)
        place = File.realpath(path)
        mounts = File.readlines('/proc/self/mountinfo').map { |line| line.split[4, 2] }.reverse
        mount, options = mounts.select { |at, _| place.start_with?("#{at.chomp('/')}/") }.max_by { |at, _| at.length }
        mount if options.to_s.split(',').include?('noexec')
      rescue SystemCallError
        nil # what cannot be asked is no reason that could be named
      end

      def complaint(problem, way_out = 'Use a release of the module that is built for this platform')
        others = available
        there = others.empty? ? 'has no libraries' : "has libraries for #{others.join(', ')}"
        "the native library for this node, #{flavour}/#{FILE}, #{problem}; #{DIRECTORY} #{there}. #{way_out} " \
          "(#{RbConfig.ruby} #{RUBY_VERSION})"
      end
      private_class_method :truncated?, :noexec, :complaint
    end
  end
end
