# frozen_string_literal: true

require_relative '../rig/rig'

# tools/test-transfer sets it to the folder of an earlier release.
MODULE_UNDER_TEST = Rig::Release.new(ENV.fetch('GALERA_MODULE', Rig::ROOT))
$LOAD_PATH.unshift("#{MODULE_UNDER_TEST.folder}/lib")

# Members that join db1 by state transfers. db1 is at home, and keeps its quorum whatever happens to them.
class TransferCluster
  SITE = '/etc/mysql/conf.d/site.cnf'

  # All have their data at the same path, and each has a folder /srv/cold of its own.
  class Member < Rig::Member
    # What differs between two patch releases for a transfer. tools/with-mariadb has the older ones in /opt/older.
    PROGRAMS = %w[/usr/sbin/mariadbd /usr/bin/mariadb-backup /usr/bin/mbstream /usr/bin/wsrep_sst_common
                  /usr/bin/wsrep_sst_mariabackup /usr/lib/mysql/plugin].freeze

    attr_writer :older

    # The commands that give a mount namespace this member's MariaDB
    def choice_of_programs
      PROGRAMS.map { |name| "! mountpoint -q #{name} || umount --lazy #{name}" } +
        PROGRAMS.map { |name| @older ? "mount --bind /opt/older#{name} #{name}" : ':' }
    end

    # With those of mariadb-backup
    def logs
      [log, *Dir[data('mariabackup.*.log')].map { |file| File.binread(file) }].join.force_encoding('UTF-8').scrub
    end

    private

    def folders
      super.merge('cold' => '/srv/cold')
    end

    def create_folders
      super
      FileUtils.chown('mysql', 'mysql', path('cold/'))
    end

    def mounts
      number == 1 ? [] : super + choice_of_programs
    end
  end

  attr_accessor :settings
  attr_writer :joiner_settings

  # +settings+: of all servers, and their provider's `repl.` options. +older+: the members with the older MariaDB.
  def initialize(*settings, older: [], **options)
    provider, @settings = settings.partition { |one| one.start_with?('repl.') }
    @members = Rig.members(3, kind: Member, home: true, release: MODULE_UNDER_TEST,
                              provider: Rig::SMALL[:provider] + provider, **options)
    older.each { |number| self[number].older = true }
    system('sh', '-ec', donor.choice_of_programs.join('; '), exception: true)
    donor.provider += ['pc.weight=3']
    Rig.form(configure(1))
  end

  def [](number)
    @members.fetch(number - 1)
  end

  def donor
    self[1]
  end

  # By a full transfer, over the data that it has. Returns whether it has become Synced.
  def join(number)
    self[number].stop
    await { donor.synced? }
    configure(number).require_full_transfer
    start(self[number])
  end

  # The block fills the member's data directory, and returns the position of that data. Returns whether the member has
  # caught up from there by an incremental transfer.
  def catch_up(number)
    member = configure(number)
    uuid, seqno = yield member.datadir
    File.write(member.data('grastate.dat'), "version: 2.1\nuuid: #{uuid}\nseqno: #{seqno}\n")
    start(member) && !member.logs.include?('Proceeding with SST')
  end

  # What the unit has recorded after a failed start
  def failure(number)
    JSON.parse(File.read(self[number].path('member/status/transfer.json')))
  end

  def await
    Rig::Waiting.await('a member', 240, every: 0.2) do
      donor.alive? ? yield : raise("db1 has ended:\n#{donor.logs.lines.grep(/ERROR/).join}")
    end
  end

  def remove
    @members.reverse_each(&:remove)
  end

  private

  def configure(number)
    self[number].tap do |member|
      member.settings = [*Rig::SMALL[:settings], 'datadir = /var/lib/mysql', "wsrep_sst_donor = #{donor.name}",
                         *@settings, *@joiner_settings]
    end
  end

  # Its log has only this attempt, which does not wait for the time after a failed one.
  def start(member)
    FileUtils.chown('mysql', 'mysql', Dir[member.data('[^._]*')])
    FileUtils.rm_f(member.path('member-run/failed-transfers'))
    File.truncate(member.path('server.log'), 0)
    member.launch
    await { !member.alive? || member.started? }
    member.alive?.tap { |joined| member.await_end unless joined }
  end
end
