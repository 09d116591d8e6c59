# frozen_string_literal: true

require 'fileutils'
require 'rbconfig'
require 'tmpdir'

module Sites
  # Compiles environments with one version of the module. Ruby cannot load two versions of a resource type, so each
  # compiler has a process of its own.
  class Compiler
    WORKER = File.expand_path('compiler_worker.rb', __dir__)
    PARTS = %w[data files hiera.yaml lib manifests metadata.json plans templates types].freeze
    # With a larger heap, Ruby collects its garbage less often.
    ENVIRONMENT = { 'LC_ALL' => 'C.UTF-8', 'RUBY_GC_HEAP_FREE_SLOTS' => '1000000',
                    'RUBY_GC_MALLOC_LIMIT' => '100000000', 'RUBY_GC_MALLOC_LIMIT_MAX' => '100000000',
                    'RUBY_GC_OLDMALLOC_LIMIT' => '200000000' }.freeze

    def self.write(files, folder)
      FileUtils.rm_rf(folder)
      files.each do |path, text|
        FileUtils.mkdir_p(File.dirname(File.join(folder, path)))
        File.write(File.join(folder, path), text)
      end
    end

    def initialize(source)
      @home = Dir.mktmpdir('galera-sites')
      install(source, File.join(@home, 'modules/galera'))
      # On this PATH is no planctl, which might be of another version. The module then leaves its plans unchecked.
      @worker = IO.popen([ENVIRONMENT.merge('PATH' => @home), RbConfig.ruby, WORKER, @home], 'r+b')
    end

    # Does not wait, so that two compilers can work at the same time. +files+ are those of an environment, by path.
    # +nodes+ are hashes with :name, :facts and :extensions.
    def start(files, nodes)
      Compiler.write(files, File.join(@home, 'environments/production'))
      Marshal.dump(nodes, @worker)
    end

    # For each node of the last start, { resources: } or { error: }.
    def results
      Marshal.load(@worker) # rubocop:disable Security/MarshalLoad -- from our own child
    rescue EOFError
      raise 'the compiler has ended; its error is above'
    end

    def close
      @worker.close
      FileUtils.remove_entry(@home)
    end

    private

    # A compilation runs none of the native parts. But galera::watcher declares its service only if it finds the
    # checksum of its program.
    def install(source, target)
      FileUtils.mkdir_p(target)
      FileUtils.cp_r(Dir.glob(PARTS, base: source).map { |part| File.join(source, part) }, target)
      programs = File.join(target, 'files/bin')
      FileUtils.rm_rf(programs)
      FileUtils.mkdir_p(programs)
      File.write(File.join(programs, 'galera-watch.sha256'), 'f' * 64)
    end
  end
end
