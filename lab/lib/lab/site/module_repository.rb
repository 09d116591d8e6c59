# frozen_string_literal: true

require 'fileutils'
require 'tmpdir'
require 'yaml'

module Lab
  # The module's repository after the workflow has run for a tag. A directory stands for its page on GitHub: it gets the
  # release's files, and the bare Git repository is beside it. The source is the project's last commit.
  class ModuleRepository
    SOURCE = 'main'
    WORKFLOW = '.github/workflows/ci.yml'
    # The lab has a release already, and takes its files in place of these steps.
    BUILD = %r{\Atools/(install-dependencies|build-release)\b}

    # `url`: the address under which users find the directory.
    def initialize(directory, url, project: Settings.project_dir)
      @directory = directory
      @url = url
      @project = project
    end

    # Replaces what was published before, and returns the release's notes.
    def publish(release)
      FileUtils.rm_rf([@directory, bare])
      tag = "source-#{release.version}"
      Dir.mktmpdir('galera-lab-clone') do |work|
        push_source("#{work}/maintainer", tag)
        runner = "#{work}/runner"
        clone("file://#{bare}", runner, '--depth=1', "--branch=#{tag}")
        copy_build(release, runner)
        run_workflow(runner, tag)
        upload(runner, release.version)
      end
    end

    private

    def bare
      "#{@directory}.git"
    end

    def git(clone, *)
      Shell.run('git', '-C', clone, *).chomp
    end

    def clone(from, to, *options)
      Shell.run('git', 'clone', '--quiet', '--no-tags', '--single-branch', *options, from, to)
      git(to, 'config', 'user.name', 'The lab')
      git(to, 'config', 'user.email', 'lab@lab.test')
    end

    # As CONTRIBUTING.md says it. The project's own history, branches and tags stay behind.
    def push_source(own, tag)
      Shell.run('git', 'init', '--quiet', '--bare', "--initial-branch=#{SOURCE}", bare)
      clone(@project, own)
      changelog = "#{own}/CHANGELOG.md"
      File.binwrite(changelog, File.binread(changelog).sub('(unreleased)', Time.now.strftime('(%F)')))
      git(own, 'add', changelog)
      source = git(own, 'commit-tree', git(own, 'write-tree'), '-m', 'Source')
      git(own, 'push', '--quiet', bare, "#{source}:refs/heads/#{SOURCE}", "#{source}:refs/tags/#{tag}")
    end

    def copy_build(release, runner)
      FileUtils.mkdir(["#{runner}/build", "#{runner}/pkg"])
      FileUtils.cp(Dir.glob("#{release.path.delete_suffix('.tar.gz')}{.,-flat.}*"), "#{runner}/pkg")
    end

    def run_workflow(runner, tag)
      steps = YAML.safe_load(File.binread("#{runner}/#{WORKFLOW}")).dig('jobs', 'release', 'steps')
      steps.map { |step| step['run'] }.grep(%r{\Atools/}).grep_v(BUILD).each do |command|
        Shell.step("workflow: #{command}") do
          Shell.run('env', "--chdir=#{runner}", "GITHUB_REF_NAME=#{tag}", "GITHUB_SERVER_URL=#{File.dirname(@url)}",
                    "GITHUB_REPOSITORY=#{File.basename(@url)}", 'bash', '-eo', 'pipefail', '-c', command)
        end
      end
    end

    # What `gh release create` does on GitHub.
    def upload(runner, version)
      FileUtils.mkdir_p("#{@directory}/releases/download")
      FileUtils.mv("#{runner}/pkg", "#{@directory}/releases/download/v#{version}")
      File.read("#{runner}/build/notes.md")
    end
  end
end
