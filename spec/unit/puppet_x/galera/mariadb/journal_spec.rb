# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/journal'

# A fake journalctl, with entries as journald 252 writes them. The lab has the real one, in
# `member-runs/reason-read-late`.
RSpec.describe PuppetX::Galera::Journal do
  def systemd(id, text)
    { INVOCATION_ID: id, _SYSTEMD_UNIT: 'init.scope', MESSAGE: text }
  end

  def service(id, text)
    { _SYSTEMD_INVOCATION_ID: id, _SYSTEMD_UNIT: 'db.service', MESSAGE: text }.compact
  end

  def lines_of(invocation, *entries)
    out = entries.map { |entry| "#{JSON.generate(entry)}\n" }.join
    result = PuppetX::Galera::Command::Result.new(status: 0, out: out, err: '', timed_out: false)
    allow(PuppetX::Galera::Command).to receive(:run).and_return(result)
    described_class.of_start('db.service', 200, invocation)
  end

  it 'gives a line without an invocation ID to the start in which it was written' do
    entries = %w[a b c].flat_map do |id|
      [systemd(id, 'Starting'), service(id, "early #{id}"), systemd(id, 'Failed'), service(nil, "late #{id}")]
    end
    expect(lines_of('b', *entries)).to eq(['early b', 'late b'])
  end

  it 'finds the lines of a unit that it knows by an alias' do
    expect(lines_of('a', service('a', 'text').merge(_SYSTEMD_UNIT: 'real.service'))).to eq(['text'])
  end

  it 'reads a message that is not UTF-8' do
    expect(lines_of('a', service('a', "caf\xE9".bytes))).to eq(["caf\uFFFD"])
  end
end
