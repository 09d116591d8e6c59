# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/comparison/unverified_tables'
require 'puppet_x/galera/emergency/member'
require 'puppet_x/galera/emergency/plan'
require 'puppet_x/galera/mariadb/installed_version'
require 'puppet_x/galera/member/components'
require 'puppet_x/galera/member/job_record'
require 'puppet_x/galera/restore/events'
require 'puppet_x/galera/snapshot/beginning'
require 'puppet_x/galera/tuning/checked_settings'
require 'puppet_x/galera/tuning/chosen_sizes'
require 'puppet_x/galera/tuning/local_writes'
require 'puppet_x/plan/agent/run'
require_relative '../support/native_library'

# The present code reads the files that real members had beside their plan's state. That state says what they must mean.
RSpec.describe 'the files of a member that a released version has stored' do
  galera = PuppetX::Galera
  released = File.join(NativeLibrary::ROOT, 'native/tests/testdata/released')
  members = Dir.glob('*/*/db?', base: released).sort

  let(:directory) { Dir.mktmpdir }
  let(:state) { galera::MemberState.new("#{directory}/galera-member", "#{directory}/run") }
  let(:stored) { PuppetX::Plan::StoredState.all.first }
  let(:seen) { stored.variable('seen') }

  after { FileUtils.remove_entry(directory) }

  it 'are all of a kind that an example opens' do
    names = members.flat_map { |member| Dir.children("#{released}/#{member}/galera-member") }
    expect(names.uniq).to match_array(%w[checked-settings emergency-plan.json enabled-events grants incarnation
                                         installed-version rebuilt refuses-local-writes released sizes snapshot
                                         status])
  end

  members.each do |member|
    describe member do
      before do
        FileUtils.cp_r("#{released}/#{member}/galera-member", directory)
        FileUtils.cp_r("#{released}/#{member}/plan-state", "#{directory}/galera")
        FileUtils.cp("#{released}/#{member}.json", Dir["#{directory}/galera/*.taken"].first.sub(/taken\z/, 'json'))
        Puppet[:statedir] = directory
        Puppet[:certname] = "#{File.basename(member)}.lab.test"
      end

      it 'is the same installation, whose server may start' do
        expect(state).to have_attributes(held?: false, incarnation: seen.fetch('incarnation'))
      end

      it 'has its state and the mark of its takeover where an agent run expects them' do
        file = PuppetX::Plan::Run.state_file(stored.reference)
        expect(Dir["#{directory}/galera/*"]).to contain_exactly(file, file.sub(/json\z/, 'taken'))
      end

      if File.directory?("#{released}/#{member}/galera-member/grants")
        it 'cannot use its last grant again' do
          expect(state.use_grant(seen.fetch('spent'))).to be(false)
          expect(state.grant(seen['spent']))
            .to include('grant' => seen['spent'], 'boot_id' => /\A[\h-]{36}\z/, 'at' => be_an(Integer))
        end
      end

      if File.exist?("#{released}/#{member}/galera-member/snapshot")
        it 'knows its snapshot, and would recognise the untouched data' do
          expect(state.snapshot).to include('sha256' => seen.fetch('snapshot'))
          state.snapshot.dig('beginning', 'traces').each do |name, (size, seconds, nanoseconds)|
            File.open("#{directory}/#{name}", 'w') { |file| file.truncate(size) }
            FileUtils.touch("#{directory}/#{name}", mtime: Time.at(seconds, nanoseconds, :nsec))
          end
          beginning = galera::Snapshot::Beginning.new(datadir: galera::Datadir.new(directory), state: state)
          expect(beginning.digest).to eq(stored.variable('the_outlook').fetch('beginning'))
        end
      end

      it 'treats writes that do not replicate as before' do
        expect(galera::Tuning::LocalWrites.new(nil, state, answers: false).observe)
          .to eq(seen['local_writes'] || 'allowed')
      end

      if File.directory?("#{released}/#{member}/galera-watch")
        it 'repeats neither its comparison nor its rebuild' do
          expect(galera::Background::JobRecord.new('compare', state).summary)
            .to eq('id' => 'migration.0.1', 'state' => 'done')
          expect(state.rebuilt).to eq(seen['rebuilt'])
        end

        it "has its watcher's last component" do
          components = galera::Components.new("#{released}/#{member}/galera-watch/components.json")
          expect(components.of(seen.fetch('state_uuid')).last).to include('from' => 56)
        end

        it 'compares the tables that its watcher has marked' do
          FileUtils.cp_r("#{released}/#{member}/galera-watch", directory)
          keys = galera::Comparison::UnverifiedTables.new("#{directory}/galera-watch").claim.fetch('definition')
          expect(keys.map { |key| key.split('.').pack('H*H*') })
            .to match_array(member.end_with?('db1') ? %w[shoporders] : %w[shoporders shopaudit])
        end
      end

      it 'keeps the size that it has chosen' do
        sizes = galera::Tuning::ChosenSizes.new(state.path, instance_double(galera::Server, options: []))
        expect(sizes.for_option_file).to match('innodb_buffer_pool_size' => /\A\d+M\z/)
      end

      it 'knows the version of its server without running it' do
        program, ino, size, mtime = state.installed_version.fetch('file')
        stat = instance_double(File::Stat, ino: ino, size: size, mtime: Time.at(mtime.to_r))
        allow(File).to receive(:stat).and_call_original
        allow(File).to receive(:stat).with(program).and_return(stat)
        expect(galera::InstalledVersion).not_to receive(:ask)
        expect(galera::InstalledVersion.new(state).of(program)).to eq(seen.fetch('release'))
      end

      it 'checks its settings again after a change' do
        command = instance_double(galera::ServerCommand, signature: 'another command')
        expect(state.checked_settings).to include('seal')
        expect(galera::CheckedSettings.new('/own.cnf', command: command, state: state)).not_to be_unchanged
      end

      it "enables no other member's event in a restore" do
        session = double(query: [%w[61.62 SLAVESIDE_DISABLED 7]])
        server = instance_double(galera::Server, status: galera::Server::Status.new(sql: 'none'), configured: nil)
        galera::Restore::Events.new(state.path).prepare(session, server)
        expect(session).not_to have_received(:query).with(/status = 'ENABLED'/)
      end

      # An outage can come after the new library has arrived, and before an agent run has replaced the plan.
      it 'can prepare an emergency start with its stored plan' do
        require NativeLibrary.path
        stopped = seen.merge('running' => false, 'held' => true, 'cluster_status' => nil)
        known = galera::Emergency::Member.new(stored).knowledge.merge('task' => 'prepare', 'observation' => stopped)
        line = galera::Emergency::Plan.new(state).verdict(known).fetch('line')
        expect(line).to include(seen.slice('state_uuid', 'seqno').merge('member' => Puppet[:certname]))
      end
    end
  end
end
