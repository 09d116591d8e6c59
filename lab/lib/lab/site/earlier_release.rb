# frozen_string_literal: true

require 'fileutils'
require_relative '../../../../tools/lib/releases'
require_relative 'release'

module Lab
  # A release that users have installed. It is built from its commit, once for all labs of the host, unless
  # GALERA_LAB_EARLIER names its archive, or a folder that has it as COMMIT/*.tar.gz.
  module EarlierRelease
    module_function

    # The scenarios about an upgrade to the present code begin with this one.
    def last
      find(Releases.commit(Releases.last))
    end

    def find(commit, project: Settings.project_dir)
      named = named_archive(commit)
      return Release.new(named) if named

      directory = File.join(Roots.dir, "release-#{commit}")
      build(commit, project, directory) unless File.directory?(directory)
      Release.new(Dir.glob(File.join(directory, '*.tar.gz')).fetch(0))
    end

    def named_archive(commit)
      named = ENV['GALERA_LAB_EARLIER'].to_s
      return if named.empty?

      File.directory?(named) ? Dir.glob(File.join(named, commit, '*.tar.gz')).first : named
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
