# frozen_string_literal: true

require 'fileutils'
require 'tmpdir'

module Lab
  # The module's Git repository as users have it on their Git server: the source as it is committed here, and releases
  # on the branch that tools/release-branch makes.
  module ModuleRepository
    SOURCE = 'main'

    module_function

    # Replaces the directory by a new bare repository. The project's own branches and tags are not used.
    def publish(release, directory, project: Settings.project_dir)
      FileUtils.rm_rf(directory)
      Shell.run('git', 'init', '--quiet', '--bare', "--initial-branch=#{SOURCE}", directory)
      Dir.mktmpdir('galera-lab-clone') do |clone|
        Shell.run('git', 'clone', '--quiet', '--no-tags', '--single-branch', project, clone)
        git = ->(*arguments) { Shell.run('git', '-C', clone, *arguments).chomp }
        git.call('config', 'user.name', 'The lab')
        git.call('config', 'user.email', 'lab@lab.test')
        git.call('remote', 'set-url', 'origin', directory)
        source = git.call('commit-tree', 'HEAD^{tree}', '-m', 'Source')
        git.call('push', '--quiet', 'origin', "#{source}:refs/heads/#{SOURCE}")
        push = Shell.run(File.join(clone, 'tools/release-branch'), release.path).lines.last
        git.call(*push.split.drop(1))
      end
    end
  end
end
