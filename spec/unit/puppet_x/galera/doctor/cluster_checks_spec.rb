# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/doctor/cluster_checks'

RSpec.describe PuppetX::Galera::Doctor::ClusterChecks do
  backup = { 'name' => 'nightly', 'newest' => {}, 'verified' => {}, 'rehearsal' => { 'passed' => {} } }
  good = { 'problems' => [], 'waits' => [], 'members' => [{ 'watched' => true, 'reporting' => true }],
           'backups' => [backup] }
  standby = { 'store' => 'postgresql', 'orchestrators' => [{ 'role' => 'active' }, { 'role' => 'standby' }] }
  silent = [{ 'watched' => false }, { 'watched' => true, 'reporting' => false }]
  with = ->(fields) { { 'backups' => [backup.merge(fields)] } }

  {
    'a prepared cluster' => [{}, []],
    'a verified backup without logs' => [with.call('rehearsal' => nil), []],
    'an empty repository' => [with.call('newest' => nil), [/no backup 'nightly' is known/]],
    'no rehearsal' => [with.call('rehearsal' => { 'passed' => nil }), [/no rehearsed restore/]],
    'no verification' => [with.call('rehearsal' => nil, 'verified' => nil), [/is verified/]],
    'a wait' => [{ 'waits' => [{ 'for' => 'db3' }] }, ['the cluster waits for db3']],
    'a notice' => [{ 'notices' => [{ 'code' => 'agent_noop', 'text' => 'its runs are noop' }] }, [/noop\z/]],
    'silence' => [{ 'members' => silent, 'backups' => [], 'problems' => [{ 'health' => 'unknown', 'text' => 'x' }] },
                  [], ['x', /no watcher reports the backups/]]
  }.each do |name, (overview, findings, unchecked)|
    it "judges #{name}" do
      given = good.merge(overview)
      texts = described_class.new(given, standby).call.values.map { |all| all.map { |one| one['text'] } }
      expect(texts).to match([findings, unchecked.to_a])
    end
  end
end
