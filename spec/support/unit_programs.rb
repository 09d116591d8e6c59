# frozen_string_literal: true

require 'fileutils'
require 'tmpdir'

# The commands of MariaDB's unit as the class galera installs them: the built galera-unit beside the scripts.
module UnitPrograms
  ROOT = File.expand_path('../..', __dir__)
  BUILT = File.join(ENV.fetch('PLAN_PROGRAMS', "#{ROOT}/build/release/bin"), 'galera-unit')

  def self.path(name = 'galera-unit')
    @folder ||= Dir.mktmpdir('unit-programs').tap do |folder|
      FileUtils.chmod(0o755, folder)
      FileUtils.ln_s([BUILT, *Dir["#{ROOT}/files/*"]], folder)
      creator = Process.pid
      at_exit { FileUtils.remove_entry(folder) if Process.pid == creator }
    end
    File.join(@folder, name)
  end
end
