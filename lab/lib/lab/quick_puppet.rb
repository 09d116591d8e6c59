# frozen_string_literal: true

require 'fileutils'

module Lab
  # Starts Puppet with less processor time: with the autoloader of a watcher's runs, with cached bytecode of the
  # system's Ruby files, and with fewer garbage collections.
  module QuickPuppet
    FILES = %w[lab/server/bytecode_cache.rb files/quick_autoload.rb].freeze
    HEAP = %w[RUBY_GC_HEAP_INIT_SLOTS=700000 RUBY_GC_MALLOC_LIMIT=32000000 RUBY_GC_OLDMALLOC_LIMIT=64000000].freeze

    # The option of systemd-nspawn
    def self.cache_mount
      "--bind=#{FileUtils.mkdir_p(Settings.path('bytecode')).first}:/var/cache/lab-bytecode"
    end

    def self.command(machine)
      options = FILES.map do |file|
        path = "/usr/local/lib/#{File.basename(file)}"
        source = File.join(Settings.project_dir, file)
        machine.write(path, File.read(source)) unless File.exist?(File.join(machine.disk, path))
        "-r#{path}"
      end
      ['env', *HEAP, "RUBYOPT=#{options.join(' ')}", machine.platform.puppet]
    end
  end
end
