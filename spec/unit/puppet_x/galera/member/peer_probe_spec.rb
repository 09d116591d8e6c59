# frozen_string_literal: true

require 'spec_helper'
require 'tmpdir'
require 'puppet_x/galera/member/peer_probe'

RSpec.describe PuppetX::Galera::PeerProbe do
  let(:directory) { Dir.mktmpdir }
  let(:file) { File.join(directory, 'run/unreachable') }

  after { FileUtils.rm_rf(directory) }

  def probe(run, findings)
    answers = findings.map { |address, found| PuppetX::Galera::Reach::Answer.new(address, found) }
    allow(PuppetX::Galera::Reach).to receive(:ask).and_return(answers)
    described_class.new(run, file: file).observe(findings.keys)
  end

  it 'does not take a machine without a server for unreachable' do
    found = probe('r1', 'a' => :somebody, 'b' => :nobody, 'c' => :silent, 'd' => :unknown, '[fd00::1]' => :no_route)
    expect(found).to eq('unreachable' => %w[c d [fd00::1]], 'not_listening' => %w[b])
    expect(File.read(file)).to eq("r1 4567 c d fd00::1\n")
  end

  it 'lists a member for the watcher until a later run reaches it' do
    probe('r1', 'a' => :silent)
    expect([probe('r1', 'a' => :somebody)['unreachable'], File.read(file)]).to eq([[], "r1 4567 a\n"])
    probe('r2', 'a' => :somebody)
    expect(File).not_to exist(file)
  end
end
