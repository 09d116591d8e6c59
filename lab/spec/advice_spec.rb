# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/checks/advice'

RSpec.describe Lab::Advice do
  def steps(*lines)
    table = ["  MEMBER        STATE\n", "  db1.lab.test  Primary/Synced\n"]
    described_class.steps(["cluster_1: blocked\n", *lines.map { |line| "  #{line}\n" }, *table].join).map(&:to_s)
  end

  it 'finds none in a problem without a command' do
    expect(steps('db2.lab.test is silent')).to eq([])
  end

  it 'applies a command to the members that its problem names, and puts decisions last' do
    expect(steps("waits for db2.lab.test, db3.lab.test; 'puppet galera exclude cluster_1 MEMBER' or 'puppet agent -t'"))
      .to eq(['run_agent db2 db3', 'exclude db2 db3'])
  end

  it 'ends a lock, whether or not the status names its session' do
    ['KILL session 340 (root@localhost), which has the lock', 'KILL the session with the lock, such as 7 (a@b)',
     'end any session with a lock'].each do |advice|
      expect(steps('db2.lab.test is desynced', "  next: #{advice}")).to eq(['end_lock db2'])
    end
  end

  it 'leaves notices alone' do
    expect(steps('notice: db2.lab.test runs with a setting', "  next: run 'puppet agent -t'")).to eq([])
  end

  it 'excludes a server by its name in Galera where the status gives that' do
    expect(steps("waits for 1 more; 'puppet galera exclude cluster_1 MEMBER'; MEMBER is its UUID in Galera: b13f-00d3"))
      .to eq(['exclude b13f-00d3'])
  end

  it 'prefers the member that the command names' do
    expect(steps("db3.lab.test had more; 'puppet galera bootstrap cluster_1 db1.lab.test'")).to eq(['bootstrap db1'])
  end

  it 'reads a next step that is indented below its problem' do
    expect(steps('db2.lab.test failed', "  next: run 'puppet agent -t'", 'db3.lab.test is silent'))
      .to eq(['run_agent db2'])
  end

  it 'takes a rebuild without its alternatives, and none that discards data' do
    rebuild = "heading\n  run 'puppet galera rebuild c db1.lab.test%s'; or 'puppet galera start c'\n"
    steps = ['', ' --discard'].map { |option| described_class.steps(format(rebuild, option)).map(&:action) }
    expect(steps).to eq([[:rebuild], [:start]])
  end
end
