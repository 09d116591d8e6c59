# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'

# The released versions of the module, and their source.
module Releases
  class Error < StandardError; end

  PROJECT = File.expand_path('../..', __dir__)
  COMMITS = {
    '0.1.0' => 'b896a25',
    '0.2.0' => 'e3c8b93',
    '0.3.0' => '63d3abb',
    '0.4.0' => '712d313',
    '0.5.0' => '51c0743a',
    '0.6.0' => 'dbb36783',
    '0.7.0' => '52f699d9',
    '0.8.0' => 'dad5dd6d',
    '0.9.0' => 'f1328d78'
  }.freeze

  class << self
    def last
      COMMITS.keys.max_by { |version| Gem::Version.new(version) }
    end

    def commit(version)
      COMMITS.fetch(version) { raise Error, "#{version} is not a release; choose from #{COMMITS.keys.join(', ')}" }
    end

    # A folder below build/ with the source of a release. It appears whole or not at all, so callers may run at once.
    def source(version, project: PROJECT)
      folder = File.join(project, 'build/released-sources', commit(version))
      export(version, project, folder) unless File.directory?(folder)
      folder
    end

    # A copy of that whose Ruby code can run on a member. Its native library is that of this build.
    def runnable(version)
      folder = File.join(PROJECT, 'build/released-sources', "#{commit(version)}-runnable")
      export(version, PROJECT, folder) unless File.directory?(folder)
      system('ln', '-sfT', "#{PROJECT}/build/release/lib", "#{folder}/lib/puppet_x/galera/native", exception: true)
      folder
    end

    private

    def export(version, project, folder)
      require_commit(version, project)
      FileUtils.mkdir_p(File.dirname(folder))
      Dir.mktmpdir('unfinished', File.dirname(folder)) do |scratch|
        archive = File.join(scratch, 'source.tar')
        system('git', '-C', project, 'archive', '--prefix=source/', "--output=#{archive}", commit(version),
               exception: true)
        system('tar', '-xf', archive, '-C', scratch, exception: true)
        File.rename(File.join(scratch, 'source'), folder)
      rescue Errno::ENOTEMPTY, Errno::EEXIST
        raise unless File.directory?(folder) # otherwise another caller was quicker
      end
    end

    def require_commit(version, project)
      said, status = Open3.capture2e('git', '-C', project, 'cat-file', '-e', "#{commit(version)}^{commit}")
      return if status.success?

      raise Error, "#{project} lacks commit #{commit(version)}, the release #{version} (#{said.strip}). In a shallow " \
                   "clone, run 'git fetch --unshallow'; in GitHub Actions, check out with 'fetch-depth: 0'"
    end
  end
end
