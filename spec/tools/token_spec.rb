# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'
require_relative '../support/fake_mariadbd'
require_relative '../support/unit_programs'

# With strace, which the trees of tools/test-on lack.
RSpec.describe "the start that uses a grant's token" do
  let(:folder) { File.realpath(Dir.mktmpdir) }

  before do
    FileUtils.mkdir_p(%w[data run token].map { |name| "#{folder}/#{name}" })
    { 'run/boot_id' => "boot\n", 'token/bootstrap' => "boot\ngrant\n", 'data/galera-ready' => '' }
      .each { |name, text| File.write("#{folder}/#{name}", text) }
  end

  after { FileUtils.remove_entry(folder) }

  def start(*tracing)
    Open3.capture3(FakeMariadbd.install(folder, "--datadir=#{folder}/data"), 'strace', '-y', '-o', "#{folder}/calls",
                   *tracing, UnitPrograms.path, 'start', '--wsrep_start_position=U:7')
  end

  it 'syncs the removal of the mark, and then that of the token, before it runs mariadbd' do
    start('-e', 'trace=/^(unlink|unlinkat|fsync|execve)$')
    calls = File.read("#{folder}/calls").scan(%r{^(unlink|fsync|execve).*?#{folder}/([\w/-]+)})
    expect(calls).to eq([%w[unlink data/galera-ready], %w[fsync data], %w[unlink token/bootstrap], %w[fsync token],
                         %w[execve bin/mariadbd]])
  end

  { '/^unlink:error=EIO' => /cannot unlink .*bootstrap/, '/^unlink:error=ENOENT' => /grant was taken back/,
    'fsync:error=EIO' => /cannot sync .*token/ }.each do |fault, message|
    it "does not start at all after #{fault}" do
      out, err, status = start('-e', "inject=#{fault}:when=2")
      expect([out, status.exitstatus, err]).to match(['', 1, message])
    end
  end
end
