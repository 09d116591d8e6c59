# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/system/option_values'

RSpec.describe PuppetX::Galera::OptionValues do
  def time(text, zone = 'Europe/Berlin')
    before = ENV.fetch('TZ', nil)
    ENV['TZ'] = zone
    described_class.time(text, '--around').utc.iso8601
  ensure
    ENV['TZ'] = before
  end

  { '2027-01-31 18:00' => '2027-01-31T17:00:00Z', '2027-10-31 01:59:59' => '2027-10-30T23:59:59Z',
    '2027-10-31 03:00' => '2027-10-31T02:00:00Z', '2027-03-28 03:00' => '2027-03-28T01:00:00Z',
    '2027-10-31T02:30:00+02:00' => '2027-10-31T00:30:00Z', '2027-03-28 02:30 UTC' => '2027-03-28T02:30:00Z' }
    .each { |text, utc| it("reads #{text}") { expect(time(text)).to eq(utc) } }

  it 'refuses a local time that the clocks repeat, and names both' do
    expect { time('2027-10-31 02:30') }
      .to raise_error(ArgumentError, /\A--around .* twice .* 2027-10-31T02:30:00\+02:00 or 2027-10-31T02:30:00\+01:00/)
    expect { time('2027-04-04 01:45', 'Australia/Lord_Howe') }.to raise_error(ArgumentError, /\+11:00 or .*\+10:30/)
  end

  it 'refuses a local time that the clocks skip, and names both' do
    expect { time('2027-03-28 02:30') }
      .to raise_error(ArgumentError, /does not exist .* 2027-03-28T02:30:00\+01:00 or 2027-03-28T02:30:00\+02:00/)
  end

  ['2027-1-31 9:05', '#270131  9:05:00', '270131 08:05 utc', '2027-01-31 10:05:00.000000+02', '20270131T080500Z',
   "2027/01/31\u00A009:05\r\n".b, '2027-01-31 04:35 -0330', '2027-01-31 8:05 GMT'].each do |text|
    it("reads #{text.inspect}") { expect(time(text)).to eq('2027-01-31T08:05:00Z') }
  end

  { '2027-07-01 18:00 CEST' => '2027-07-01T16:00:00Z', '2027-10-31 02:30 cest' => '2027-10-31T00:30:00Z',
    '2027-10-31 02:30 CET' => '2027-10-31T01:30:00Z' }.each do |text, utc|
    it("reads the host's zone in #{text}") { expect(time(text)).to eq(utc) }
  end

  ['9:05 CST', '2027-07-01 18:00 CET', '2027-03-28 02:30 CEST', '2027-10-31 03:30 CEST'].each do |text|
    it("asks for the offset of #{text}") { expect { time(text) }.to raise_error(ArgumentError, /zone's offset, as in/) }
  end

  it 'keeps a fraction exactly' do
    expect(['9:05:03.007', '9:05:03,007Z'].map { |text| described_class.time(text, '').subsec }).to all(eq(0.007r))
  end

  it 'takes a time without a date for today, in its own zone' do
    allow(Time).to receive(:now) { Time.utc(2027, 1, 31, 23, 30).getlocal }
    expect([time('9:05'), time('9:05Z')]).to eq(%w[2027-02-01T08:05:00Z 2027-01-31T09:05:00Z])
  end

  ['2027-01-31', '01/02/2027 9:05', '9:05 PM', '9:05.5', '9:00-10:00', '2027-01-311:05',
   '2027-02-30 10:00', 'noon', '2027-01-31 18:00+99:99', "\xFF", nil].each do |text|
    it("refuses #{text.inspect}") { expect { time(text) }.to raise_error(ArgumentError, /\A--around must be a time/) }
  end
end
