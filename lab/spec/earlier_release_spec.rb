# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/site/earlier_release'

RSpec.describe Lab::EarlierRelease do
  around { |example| Dir.mktmpdir { |dir| Dir.chdir(dir) { example.run } } }

  before do
    stub_const('ENV', ENV.to_h.merge('GALERA_LAB_ROOTS' => File.expand_path('roots')).except('GALERA_LAB_EARLIER'))
  end

  # A project that builds an archive with its own README in it, and has another README by now.
  def project
    FileUtils.mkdir_p('project/tools')
    File.write('project/tools/build-release', <<~'SHELL', perm: 0o755)
      #!/bin/sh
      tar -czf "$2/made.tar.gz" -C "$(dirname "$0")/.." README.md
    SHELL
    system(<<~'SHELL', exception: true)
      cd project && git init --quiet && git config user.name Somebody && git config user.email somebody@example.com
      echo earlier > README.md && git add . && git commit --quiet --message Earlier && git tag earlier
      echo now > README.md && git commit --quiet --all --message Now
    SHELL
    File.expand_path('project')
  end

  def content(release)
    Lab::Shell.run('tar', '-xzOf', release.path, 'README.md').chomp
  end

  it 'is built from its commit, once' do
    from = project
    expect(content(described_class.find('earlier', project: from))).to eq('earlier')
    FileUtils.rm_rf(from)
    expect(content(described_class.find('earlier', project: from))).to eq('earlier')
    expect(Dir.children('roots')).to eq(['release-earlier'])
  end

  it 'is the archive that is named' do
    File.write('own.tar.gz', '')
    ENV['GALERA_LAB_EARLIER'] = File.expand_path('own.tar.gz')
    expect(described_class.last.path).to eq(File.expand_path('own.tar.gz'))
  end

  it 'is the archive of its commit in a folder that is named, and is built if that has none' do
    FileUtils.mkdir_p('archives/other')
    File.write('archives/other/own.tar.gz', '')
    ENV['GALERA_LAB_EARLIER'] = File.expand_path('archives')
    expect(described_class.find('other').path).to eq(File.expand_path('archives/other/own.tar.gz'))
    expect(content(described_class.find('earlier', project: project))).to eq('earlier')
  end
end
