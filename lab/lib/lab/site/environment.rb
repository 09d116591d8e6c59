# frozen_string_literal: true

require 'digest/sha2'
require 'fileutils'
require 'yaml'

module Lab
  # The Puppet environment on the lab's server: the files of lab/environment, and the values site.pp looks up.
  class Environment
    SNAPSHOT = 'site-modules/shop/files/shop.sql'
    SNAPSHOT_ROWS = { 'products' => 5, 'orders' => 2 }.freeze
    MANUAL_RUNS = { 'galera::watcher::agent_runs' => false }.freeze

    class << self
      # Whether watchers start no agent runs, in every environment that is written from now on.
      attr_accessor :manual_runs
    end

    def initialize(machine)
      @machine = machine
    end

    def self.source_dir
      File.join(Settings.project_dir, 'lab/environment')
    end

    # The contents of examples/production by path, with the lab's domain
    def self.production_example
      %w[hiera.yaml manifests/site.pp data/common.yaml].to_h do |file|
        text = File.read(File.join(Settings.project_dir, 'examples/production', file))
        [file, text.gsub('example.com', Settings::DOMAIN)]
      end
    end

    def write_files(contents)
      contents.each { |file, text| @machine.write(path(file), text) }
    end

    # Puts the files there. What is said in `values` of lab::... stands; the rest is the usual catalog for a cluster,
    # and no machine differs.
    def write(values)
      FileUtils.rm_rf(%w[data/nodes data/secrets.yaml].map { |name| File.join(@machine.disk, path(name)) })
      Dir.glob('**/*', base: self.class.source_dir).each do |file|
        source = File.join(self.class.source_dir, file)
        @machine.write(path(file), File.binread(source)) if File.file?(source)
      end
      write_data('common.yaml', defaults.merge(self.class.manual_runs ? MANUAL_RUNS : {}, values))
    end

    # Values for one machine alone, over the common ones; none takes them away again.
    def write_node(certname, values)
      write_data("nodes/#{certname}.yaml", values)
    end

    # The Puppetfile, with this module alone.
    def write_puppetfile(line)
      @machine.write(path('Puppetfile'), "#{line}\n")
    end

    # Another environment that has all of this one, its modules too.
    def copy(name)
      remove(name)
      FileUtils.cp_r(File.join(@machine.disk, Settings::ENVIRONMENT_DIR), File.join(@machine.disk, beside(name)))
      @machine.sync
    end

    # Another environment with this release, and these files by path
    def branch(name, release, files = {})
      copy(name)
      folder = File.join(@machine.disk, beside(name), 'modules/galera')
      FileUtils.rm_rf(folder)
      Shell.run('tar', '-xf', release.path, '--strip-components=1', '-C', *FileUtils.mkdir_p(folder))
      files.each { |file, text| @machine.write(File.join(beside(name), file), text) }
    end

    # Gives another environment the Hiera data that this one has now.
    def copy_data(name)
      @machine.run('cp', '-r', path('data'), beside(name))
    end

    def remove(name)
      FileUtils.rm_rf(File.join(@machine.disk, beside(name)))
    end

    # Of all that catalogs are made from, besides modules and `manual_runs`, which the server's own catalog ignores.
    def digest
      files = %w[manifests data site-modules].flat_map do |folder|
        Dir.glob(File.join(@machine.disk, path(folder), '**/*')).select { |file| File.file?(file) }
      end
      text = files.sort.map { |file| "#{file}\n#{File.read(file)}" }.join
      Digest::SHA256.hexdigest(text.sub(MANUAL_RUNS.to_yaml.lines.last, ''))
    end

    def path(file)
      File.join(Settings::ENVIRONMENT_DIR, file)
    end

    private

    def beside(name)
      File.join(File.dirname(Settings::ENVIRONMENT_DIR), name)
    end

    def defaults
      digest = Digest::SHA256.file(File.join(self.class.source_dir, SNAPSHOT)).hexdigest
      { 'cluster' => Settings::CLUSTER, 'declared_cluster' => Settings::CLUSTER, 'cluster_size' => 3,
        'member_kind' => 'galera::host', 'member_parameters' => {},
        'snapshot' => { 'source' => 'puppet:///modules/shop/shop.sql', 'sha256' => digest } }
    end

    # A name with colons is the parameter of a class.
    def write_data(file, values)
      data = values.transform_keys { |key| key.include?('::') ? key : "lab::#{key}" }
      @machine.write(path("data/#{file}"), data.to_yaml)
    end
  end
end
