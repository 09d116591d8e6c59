# frozen_string_literal: true

require_relative '../support/consistency_context'

RSpec.describe 'What the cluster does to keep its members equal' do
  all = StagedCluster::ALL
  no_tables = { names: [], count: 0 }.freeze

  include_context 'with members that report their tables'

  it 'says what becomes of a member that Galera has voted out, before its agent has run' do
    see([1, 2], cluster_size: 2)
    see(3, cluster_status: 'Disconnected', local_state: 'Inconsistent', cluster_size: 0)
    expect(entry('member_down')['next']).to include('keeps its data aside and rejoins', 'names the table')
  end

  describe 'a vote that the writer has won' do
    def lose_vote(numbers)
      see(numbers, server: 'held', sql: 'none')
      cluster.await_review
      numbers.each { |number| cluster.member(number).stopped(verdict: 'lost', kept_copies: ['/old']) }
    end

    def rejoin(numbers, copies)
      numbers.each { |number| cluster.member(number).synced(kept_copies: copies) }
      see(StagedCluster::ALL)
    end

    before { see(all) }

    it 'degrades the cluster if most members have lost, until their copies are gone' do
      lose_vote([2, 3])
      expect(outlook).not_to include('disputed')
      rejoin([2, 3], %w[/old /new])
      expect(entry('majority_outvoted')).to include('health' => 'degraded', 'text' => %r{they are in /new\z})
      rejoin([2], %w[/old])
      expect(entry('majority_outvoted')['member']).to eq(cluster.name(3))
      rejoin([3], %w[/old])
      rejoin([2, 3], %w[/old /later])
      expect(entry('majority_outvoted')).to be_nil
    end

    it 'leaves only a notice if one member has lost' do
      lose_vote([3])
      rejoin([3], %w[/old /new])
      expect(cluster.entries.map { |one| one['code'] }).to eq(['kept_copy'])
    end
  end

  { %w[diverged] => 'a full state transfer', %w[before-restore] => 'a restore',
    %w[diverged before-restore diverged] => 'a full state transfer and a restore' }.each do |kinds, cause|
    it "names the cause of each kept copy: #{cause}" do
      copies = kinds.map.with_index { |kind, at| "/var/lib/mysql.#{kind}-#{at}" }
      cluster.member(1).synced(kept_copies: copies)
      see(all)
      expect(entry('kept_copy')['text']).to end_with("from before #{cause} in #{copies.join(', ')}")
    end
  end

  describe 'tables that do not replicate' do
    define_method(:see_tables) do |numbers, used: [], unused: [], remote: false, **details|
      lists = { used: used, unused: unused }.transform_values { |names| { names: names, count: names.size } }
      see(numbers, details: { local_tables: { **lists, remote: remote }, **details })
    end

    before { report(all) }

    it 'are not offered for acceptance without the price' do
      price = "if the application can lose their rows whenever the writer moves, list them in 'accept'"
      report(all, local_writes: 'refused')
      [{ unused: ['`a`.`t`'] }, { used: ['`a`.`t`'] }].each do |tables|
        see_tables(all, **tables)
        expect(entry('unreplicated_tables')['next']).to include(price)
      end
    end

    it 'are refused once no member uses one, and stay so' do
      see_tables([2, 3], unused: ['`a`.`t`'])
      see_tables(1, used: ['`a`.`t`'])
      expect(outlook_when_shown('unreplicated_tables')['local_writes']).to eq('allowed')
      expect(entry('unreplicated_tables')).to include('health' => 'degraded', 'text' => /`a`.`t` on db1/)

      see_tables(all, unused: ['`a`.`other`'])
      cluster.members.await { outlook['local_writes'] == 'refused' }
      report(all, local_writes: 'refused')
      expect(entry('unreplicated_tables')['text']).to start_with('writes to `a`.`other` are refused')

      see_tables(1, used: ['`a`.`other`'])
      expect(outlook_when_shown('unreplicated_tables')['local_writes']).to eq('refused')
    end

    it 'are not refused beside a table on another server, or while a member has not listed its tables' do
      see_tables([1, 2])
      see_tables(3, unused: ['`a`.`spider`'], remote: true)
      cluster.await_review
      expect(outlook['local_writes']).to eq('allowed')
      see(3)
      cluster.await_review
      expect(outlook['local_writes']).to eq('allowed')
    end

    { '10.5.29' => 'allowed', '10.11.14' => 'allowed', '10.11.15' => 'refused', '11.2.6' => 'allowed',
      '11.8.10' => 'refused', '12.3.2' => 'refused' }.each do |release, writes|
      it "are #{writes} with MariaDB #{release} on one member" do
        report(1, local_writes: 'refused')
        report(3, release: release)
        expect(outlook['local_writes']).to eq(writes)
      end
    end

    it 'keep the clients on the writer, also if another member has the rows' do
      see_tables([1, 2])
      see_tables(3, used: ['`a`.`t`'])
      expect(verdicts).to eq([{}, { 'unreplicated_tables' => true }, { 'unreplicated_tables' => true }])
    end

    context 'when the site has accepted one' do
      let(:parameters) { { accepted_checks: [{ code: 'unreplicated_tables', table: 'a.t' }] } }

      it 'take writes, and only the others degrade the cluster' do
        report(all, local_writes: 'refused')
        see_tables(all, used: ['`a`.`t`'])
        expect([outlook['local_writes'], cluster.entries]).to eq(['allowed', []])
        see(1, details: { local_tables: { used: { names: ['`a`.`t`'], count: 3 }, unused: no_tables, remote: false } })
        expect(entry('unreplicated_tables')['text']).to start_with('the rows of 2 more on db1')
      end
    end
  end
end
