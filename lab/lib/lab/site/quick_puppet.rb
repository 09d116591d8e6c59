# frozen_string_literal: true

require 'fileutils'

module Lab
  # Starts Puppet with less processor time: with the autoloader of a watcher's runs, and with cached bytecode of the
  # system's Ruby files.
  module QuickPuppet
    FILES = %w[lab/server/bytecode_cache.rb files/quick_autoload.rb].freeze

    # The option of systemd-nspawn
    def self.cache_mount
      "--bind=#{FileUtils.mkdir_p(Settings.path('bytecode')).first}:/var/cache/lab-bytecode"
    end

    # Pluginsync costs the agent and the server seconds to find out that nothing has changed.
    def self.agent_arguments(machine)
      environments = File.join(Machine.new(Settings::SERVER).disk, File.dirname(Settings::ENVIRONMENT_DIR))
      sources = Dir.glob("#{environments}/*/*modules/*/lib")
      current = sources.one? && Shell.try('diff', '-rq', *sources, machine.disk + machine.platform.plugindir).ok?
      current ? ['--pluginsignore=*'] : []
    end

    def self.command(machine)
      options = FILES.map do |file|
        path = "/usr/local/lib/#{File.basename(file)}"
        text = File.read(File.join(Settings.project_dir, file))
        copy = File.join(machine.disk, path)
        machine.write(path, text) unless File.exist?(copy) && File.read(copy) == text
        "-r#{path}"
      end
      ['env', "RUBYOPT=#{options.join(' ')}", machine.platform.puppet]
    end
  end
end
