# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/site/module_repository'

RSpec.describe Lab::ModuleRepository do
  around { |example| Dir.mktmpdir { |dir| Dir.chdir(dir) { example.run } } }

  def write(path, text, mode = 0o644)
    FileUtils.mkdir_p(File.dirname(path))
    File.write(path, text)
    File.chmod(mode, path)
  end

  # A project that has released this version already, with other content.
  def project
    command = File.join(Lab::Settings.project_dir, 'tools/release-branch')
    write('project/tools/release-branch', File.read(command), 0o755)
    write('project/native/CMakeLists.txt', '')
    system(<<~'SHELL', exception: true)
      cd project && git init --quiet && git config user.name Somebody && git config user.email somebody@example.com
      git add . && git commit --quiet --message Source && git tag v0.2.0
    SHELL
    File.expand_path('project')
  end

  def release
    top = 'planworks-galera-0.2.0'
    write("#{top}/metadata.json", '{"name": "planworks-galera", "version": "0.2.0"}')
    write("#{top}/files/bin/planctl", '')
    write("#{top}/lib/puppet_x/galera/native/any/plan_engine.so", '')
    system('tar', '-czf', "#{top}.tar.gz", top, exception: true)
    Lab::Release.new("#{top}.tar.gz")
  end

  it 'has the source on one branch, and the release on another one and by its tag' do
    described_class.publish(release, File.expand_path('made.git'), project: project)
    files = ->(ref) { Lab::Shell.run('git', '-C', 'made.git', 'ls-tree', '-r', '--name-only', ref).split }
    expect(files.call('main')).to eq(%w[native/CMakeLists.txt tools/release-branch])
    released = %w[files/bin/planctl lib/puppet_x/galera/native/any/plan_engine.so metadata.json]
    expect([files.call('release'), files.call('v0.2.0')]).to eq([released, released])
  end
end
