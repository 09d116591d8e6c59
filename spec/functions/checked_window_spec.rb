# frozen_string_literal: true

require 'spec_helper'
require_relative '../support/site_catalog'
require_relative '../../lib/puppet_x/galera/resources/time_window'

RSpec.describe 'galera::checked_window' do
  include_context "with a site's catalog"

  def checked(window)
    catalog = compile(<<~PUPPET)
      define group_of_hosts($window) { notify { 'n': message => [galera::checked_window($window)] } }
      group_of_hosts { 'g': window => #{window} }
    PUPPET
    catalog.resource('Notify[n]')[:message].first
  end

  { "{ hours => '22:00-04:00' }" => { 'hours' => '22:00-04:00' },
    "{ hours => '1:30 - 24:00', days => 'sat', time_zone => 'Europe/Berlin' }" =>
      { 'hours' => '01:30-24:00', 'days' => ['Saturday'], 'time_zone' => 'Europe/Berlin' },
    "[{ hours => '00:00-24:00', days => ['Sun', 'Sunday'] }, { hours => '23:00-0:00', days => undef }]" =>
      [{ 'hours' => '00:00-24:00', 'days' => ['Sunday'] }, { 'hours' => '23:00-00:00' }] }.each do |given, standard|
    it("understands #{given}") { expect(checked(given)).to eq(standard) }
  end

  { "'01:00-04:00'" => 'must be a hash such as',
    '[]' => 'must be a hash such as',
    "{ days => 'Sunday' }" => "needs 'hours' such as",
    "{ hours => '24:00-04:00' }" => 'not "24:00-04:00"',
    "{ hours => '2 - 4' }" => "needs 'hours' such as",
    "{ hours => '2:00-02:00' }" => "write '00:00-24:00' for the whole day",
    "{ hours => '01:00-04:00', timezone => 'UTC' }" => 'has no key "timezone"',
    "{ hours => '01:00-04:00', days => [] }" => 'would never open',
    "{ hours => '01:00-04:00', days => 'Mon-Fri' }" => 'list each day',
    "{ hours => '01:00-04:00', time_zone => 'Europe/Berln' }" => 'unknown time zone "Europe/Berln"',
    "{ hours => '01:00-04:00', time_zone => 'Europe' }" => 'unknown time zone',
    "{ hours => '01:00-04:00', time_zone => '+02:00' }" => 'unknown time zone',
    "[{ hours => '01:00-04:00', time_zone => 'UTC' }, { hours => '12:00-13:00' }]" => 'different time zones' }
    .each do |given, reason|
    it "refuses #{given}" do
      expect { checked(given) }.to raise_error(/Group_of_hosts\[g\]: 'window' .*#{Regexp.escape(reason)}/)
    end
  end

  it 'names the package for a zone that Debian 13 lists without having its file' do
    Dir.mktmpdir do |zones|
      Dir.mkdir("#{zones}/Europe")
      expect { PuppetX::Galera::TimeWindow.normalize({ 'hours' => '01:00-04:00', 'time_zone' => 'US/Eastern' }, zones) }
        .to raise_error(ArgumentError, /the package tzdata-legacy/)
    end
  end

  it 'leaves the time zone to the orchestrator if the compiler has no tzdata' do
    window = { 'hours' => '01:00-04:00', 'time_zone' => 'Europe/Berln' }
    Dir.mktmpdir { |empty| expect(PuppetX::Galera::TimeWindow.normalize(window, empty)).to eq(window) }
  end
end
