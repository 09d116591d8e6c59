# frozen_string_literal: true

require_relative 'spec_helper'
require 'lab/clients/ledger'

RSpec.describe Lab::Ledger do
  subject(:ledger) { described_class.new([machine('well'), machine('frozen')]) }

  let(:clock) { [0] }
  let(:asked) { Hash.new(0) }
  let(:failure) { 'no answer' }

  before do
    allow(Lab::Shell).to receive(:now) { clock.first }
    allow(Lab::Sql).to receive(:new) { |machine| fake_session(machine.name) }
  end

  def machine(name)
    instance_double(Lab::Machine, name: name)
  end

  # A server that was stopped by a signal takes the question, and never answers.
  def fake_session(name)
    session = instance_double(Lab::Sql, close: nil)
    allow(session).to receive(:query) do |statement|
      next [] unless statement.start_with?('INSERT')

      asked[name] += 1
      if name == 'frozen'
        clock[0] += 5
        raise Lab::Error, failure
      end
      []
    end
    session
  end

  it 'goes on writing to the others when one hangs' do
    ledger.keep { ledger.wait_for_rows(30) }

    expect(asked['frozen']).to be <= 2
  end

  it 'counts a write without an answer as a stall' do
    ledger.keep { ledger.wait_for_rows(1) until ledger.longest_gap.positive? }

    expect(ledger.longest_stall).to eq(5)
  end

  context 'when the member hangs before it greets the client' do
    let(:failure) { "Lost connection to server at 'handshake: reading initial communication packet'" }

    it 'counts that as a gap, but not as a stall' do
      ledger.keep { ledger.wait_for_rows(1) until ledger.longest_gap.positive? }

      expect(ledger).to have_attributes(longest_gap: 5, longest_stall: 0)
    end
  end
end
