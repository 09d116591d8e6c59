# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/site/module_repository'

RSpec.describe Lab::ModuleRepository do
  metadata = '{"name": "planworks-galera", "version": "0.2.0"}'
  url = 'https://git.example.com/galera'

  around { |example| Dir.mktmpdir { |dir| Dir.chdir(dir) { example.run } } }
  before { allow(Lab::Shell).to receive(:say) }

  def write(path, text, mode = 0o644)
    FileUtils.mkdir_p(File.dirname(path))
    File.write(path, text)
    File.chmod(mode, path)
  end

  # A project with the real workflow and tools. It has released this version already, with other content.
  define_method(:project) do |heading|
    [described_class::WORKFLOW, 'tools/release-branch', 'tools/release-notes', 'tools/verify-tag'].each do |file|
      write("project/#{file}", File.binread(File.join(Lab::Settings.project_dir, file)), 0o755)
    end
    write('project/metadata.json', metadata)
    write('project/CHANGELOG.md', "## #{heading}\n")
    system(<<~'SHELL', exception: true)
      cd project && git init --quiet && git config user.name Somebody && git config user.email somebody@example.com
      git add . && git commit --quiet --message Source && git tag v0.2.0
    SHELL
    File.expand_path('project')
  end

  define_method(:release) do
    top = 'planworks-galera-0.2.0'
    write("#{top}/metadata.json", metadata)
    write("#{top}/files/bin/planctl", '')
    write("#{top}/lib/puppet_x/galera/native/any/plan_engine.so", '')
    Lab::Shell.run(File.join(Lab::Settings.project_dir, 'tools/pack-release'), 'project', top, 'pkg')
    Lab::Release.new("pkg/#{top}.tar.gz")
  end

  define_method(:publish) do |heading = '0.2.0 (unreleased)'|
    described_class.new(File.expand_path('made'), url, project: project(heading)).publish(release)
  end

  it 'has the source on one branch, and the release on another one and by its tag' do
    publish
    files = ->(ref) { Lab::Shell.run('git', '-C', 'made.git', 'ls-tree', '-r', '--name-only', ref).split }
    expect(files.call('main')).to include('tools/release-branch')
    released = %w[files/bin/planctl lib/puppet_x/galera/native/any/plan_engine.so metadata.json]
    expect([files.call('release'), files.call('v0.2.0')]).to eq([released, released])
  end

  it 'has the flat archive at the address and with the checksum of the notes' do
    source, checksum = publish.match(/source: '(.*?)',\s+version: '(.*?)'/).captures
    expect(Digest::SHA256.file(source.sub(url, 'made')).hexdigest).to eq(checksum)
  end

  it 'publishes nothing when the changelog lacks the release' do
    expect { publish('0.1.0') }.to raise_error(Lab::Error, /verify-tag: .*CHANGELOG/)
    expect(Lab::Shell.run('git', '-C', 'made.git', 'for-each-ref', '--format=%(refname:short)').split)
      .to eq(%w[main source-0.2.0])
  end
end
