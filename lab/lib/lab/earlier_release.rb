# frozen_string_literal: true

require 'fileutils'
require_relative 'release'

module Lab
  # The release that users have installed: the archive that GALERA_LAB_EARLIER names, else one built from its commit,
  # once for all labs of the host.
  module EarlierRelease
    COMMIT = 'b896a25'

    module_function

    def find(commit = COMMIT, project: Settings.project_dir)
      named = ENV['GALERA_LAB_EARLIER'].to_s
      return Release.new(named) unless named.empty?

      directory = File.join(Roots.dir, "release-#{commit}")
      build(commit, project, directory) unless File.directory?(directory)
      Release.new(Dir.glob(File.join(directory, '*.tar.gz')).fetch(0))
    end

    # Renamed at the end: one that was interrupted is never taken for a whole one.
    def build(commit, project, directory)
      unfinished = "#{directory}.unfinished-#{Process.pid}"
      source = "#{unfinished}/source"
      Shell.say("release #{commit}: building (once; up to half an hour). GALERA_LAB_EARLIER can name its archive.")
      Shell.step("release #{commit}: built") do
        Shell.run('git', 'clone', '--quiet', '--no-checkout', project, source)
        Shell.run('git', '-C', source, 'checkout', '--quiet', '--detach', commit)
        Shell.run(File.join(source, 'tools/build-release'), '--output', unfinished)
      end
      FileUtils.rm_rf(source)
      File.rename(unfinished, directory) unless File.directory?(directory) # another lab may have been quicker
    ensure
      FileUtils.rm_rf(unfinished)
    end
  end
end
