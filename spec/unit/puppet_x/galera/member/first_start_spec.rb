# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/member/first_start'

RSpec.describe PuppetX::Galera::FirstStart do
  subject(:start) { described_class.new('mariadb.service', datadir: datadir, since: 500) }

  let(:directory) { Dir.mktmpdir }
  let(:datadir) { PuppetX::Galera::Datadir.new(directory) }

  after { FileUtils.remove_entry(directory) }

  def systemd_says(text, status: 0)
    result = PuppetX::Galera::Command::Result.new(status: status, out: text, err: '', timed_out: false)
    allow(PuppetX::Galera::Command).to receive(:run)
      .with('systemctl', 'show', '--property=InactiveExitTimestampMonotonic,ActiveEnterTimestampMonotonic',
            'mariadb.service').and_return(result)
  end

  def times(began, ready)
    "ActiveEnterTimestampMonotonic=#{ready}\nInactiveExitTimestampMonotonic=#{began}\n"
  end

  it 'served nobody when the unit began to start and never became ready' do
    systemd_says(times(600, 0))
    expect(start).to be_served_nobody
    systemd_says(times(600, 400))
    expect(start).to be_served_nobody
  end

  it 'may have served somebody once the unit was ready' do
    systemd_says(times(600, 700))
    expect(start).not_to be_served_nobody
  end

  it 'does not take the silence of systemd for an answer' do
    systemd_says(times(0, 0))
    expect(start).not_to be_served_nobody
    systemd_says('', status: 1)
    expect(start).not_to be_served_nobody
    systemd_says("InactiveExitTimestampMonotonic=600\n")
    expect(start).not_to be_served_nobody
  end

  it 'removes what Galera wrote, and no data' do
    %w[grastate.dat galera.cache gvwstate.dat ibdata1].each { |name| File.write(File.join(directory, name), 'x') }
    start.clear
    expect(Dir.children(directory)).to eq(['ibdata1'])
  end
end
