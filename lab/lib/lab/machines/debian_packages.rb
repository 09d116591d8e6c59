# frozen_string_literal: true

require 'fileutils'
require 'tmpdir'

module Lab
  # Packages that are in no root tree, as a repository beside the trees.
  module DebianPackages
    KEYRING = 'usr/share/keyrings/debian-archive-keyring.gpg'

    module_function

    # Downloads what this `command` of apt-get needs in the tree `installed`, from the release of the platform `from`,
    # unless `path` exists. Returns `path`.
    def once(path, installed:, from:, command:)
      return path if File.directory?(path)

      Shell.step("packages of #{from.name} (#{command.join(' ')}): downloaded") do
        download(path, installed, from, command)
      end
      path
    end

    # Makes these packages, with what they need, the machine's only source. `name` names their folders.
    def offer(machine, name, packages)
      platform = machine.platform
      installed = Roots.provide([platform.name]).fetch(platform.name)
      path = once("#{installed}-#{name}", installed: installed, from: platform, command: ['install', *packages])
      Shell.run('cp', '-rT', path, File.join(machine.disk, 'srv', name))
      machine.write('/etc/apt/sources.list', "deb [trusted=yes] file:/srv/#{name} ./\n")
      machine.run('apt-get', '-qq', 'update')
    end

    # Under another name first, so that an interrupted download is never used.
    def download(path, installed, from, command)
      Dir.mktmpdir('galera-lab', Roots.dir) do |dir|
        archives = File.join(dir, 'packages')
        FileUtils.mkdir_p(["#{dir}/lists/partial", "#{archives}/partial"])
        keyring = File.join(Roots.provide([from.name]).fetch(from.name), KEYRING)
        File.write("#{dir}/sources.list", sources(from.suite).gsub(/^deb /, "deb [signed-by=#{keyring}] "))
        apt = apt_get(dir, installed)
        Shell.run(*apt, 'update')
        Shell.run(*apt, '--download-only', '--no-install-recommends', *command)
        Shell.run('sh', '-c', 'cd "$1" && rm -r partial && dpkg-scanpackages . > Packages', 'sh', archives)
        File.rename(archives, path) unless File.directory?(path)
      end
    end

    # With security updates, as in the root trees and on users' machines
    def sources(suite)
      Roots::SOURCES.fetch(suite) do
        ["deb http://deb.debian.org/debian #{suite} main",
         "deb http://deb.debian.org/debian-security #{suite}-security main"]
      end.join("\n")
    end

    # Without locks, because two commands may download for the same tree at once. They only read it.
    def apt_get(dir, installed)
      options = { 'Dir::Etc::sourcelist' => "#{dir}/sources.list", 'Dir::Etc::sourceparts' => '-',
                  'Dir::State::lists' => "#{dir}/lists", 'Dir::State::status' => "#{installed}/var/lib/dpkg/status",
                  'Dir::Cache' => dir, 'Dir::Cache::archives' => "#{dir}/packages", 'Acquire::Languages' => 'none',
                  'APT::Sandbox::User' => 'root', 'Debug::NoLocking' => 'true' }
      ['apt-get', '-qq', *options.flat_map { |name, value| ['-o', "#{name}=#{value}"] }]
    end
    private_class_method :download, :sources, :apt_get
  end
end
