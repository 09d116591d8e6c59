# frozen_string_literal: true

require 'digest/sha2'

module Lab
  # A Debian tree that is laid out as another system, which cannot be had here: by the scripts in a folder of the lab,
  # which run in the tree.
  class Imitation
    # What the module installs there when nobody says otherwise.
    DATABASE = %w[mariadb-server-galera].freeze
    INSIDE = '/tmp/imitation'
    # What names the folder of the lab to the snippets: a tree is the same wherever the project is.
    VARIABLE = 'GALERA_LAB_SOURCE'

    def self.environment
      "#{VARIABLE}=#{File.join(Settings.project_dir, 'lab')}"
    end

    def initialize(name)
      @name = name
      @folder = File.join(Settings.project_dir, 'lab', name)
    end

    # Snippets for the end of a tree's making: the agent, and the names of the system.
    def agent_hooks(trusted, gems)
      [<<~HOOK]
        set -e
        # #{digest}
        mkdir "$1#{INSIDE}"
        cp -r "$#{VARIABLE}/#{@name}/." '#{trusted}' "$1#{INSIDE}"
        chroot "$1" env TRUSTED=#{INSIDE}/#{File.basename(trusted)} #{INSIDE}/agent #{gems.map { |gem| "'#{gem}'" }.join(' ')}
        chroot "$1" #{INSIDE}/system
      HOOK
    end

    # The packages of Debian in this directory become those of the system, and some are installed.
    def package_hooks(directory, install)
      [<<~HOOK]
        set -e
        chroot "$1" #{INSIDE}/packages #{directory} #{install&.join(' ')}
        rm -r "$1#{INSIDE}"
      HOOK
    end

    private

    # Another text of a script makes another tree.
    def digest
      @digest ||= begin
        files = Dir.glob('**/*', base: @folder).sort.select { |file| File.file?(File.join(@folder, file)) }
        Digest::SHA256.hexdigest(files.map { |file| "#{file}\n#{File.binread(File.join(@folder, file))}" }.join)
      end
    end
  end
end
