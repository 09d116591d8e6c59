# frozen_string_literal: true

require 'fileutils'
require 'zlib'
require 'puppet_x/galera/backup/logs/collector'
require 'puppet_x/galera/backup/logs/source'

# A fake of three Galera members that write binary logs as MariaDB 10.11 does, each with a real Collector. It knows
# what the cluster really committed.
class FakeLoggingCluster
  LOGS = PuppetX::Galera::Backup::Logs
  UUID = '11111111-2222-3333-4444-555555555555'
  LOCAL_DOMAIN = 7
  # +kind+: :transaction, :ddl or :failed. +unlogged_on+: the member that ran it with sql_log_bin = 0.
  # +counters+: by member, the Xid of a transaction that Galera ran in total order. +bare+: it has no annotation.
  Write = Struct.new(:seqno, :kind, :id, :time, :unlogged_on, :counters, :bare)
  Backup = Struct.new(:id, :member, :state_uuid, :seqno, :started, :time, :binlog, :ids, :problem,
                      :rehearsal, :unreplicated, :long_term, :system_zone, :fault) do
    alias_method :long_term?, :long_term
  end

  # Encodes events, with CRC32 checksums.
  module Events
    module_function

    def event(type, time, body)
      head = [time, type, 1, 23 + body.bytesize, 0, 0].pack('VCVVVv') + body
      head + [Zlib.crc32(head)].pack('V')
    end

    def head(time, startup, number)
      LOGS::Binlog::MAGIC + event(15, time, [4, 'fake', startup ? time : 0, 19, 1].pack('va50VCC')) +
        event(163, time, [1, 0, 1, number].pack('VVVQ<'))
    end

    def group(write, domain, number, xid = write.seqno)
      gtid = event(162, write.time, [number, domain, write.kind == :ddl ? 1 : 0].pack('Q<VC'))
      return gtid + event(2, write.time, "#{"\0" * 14}DROP TABLE <#{write.id}>") if write.kind == :ddl

      gtid += event(160, write.time, 'INSERT') unless write.bare
      gtid + event(23, write.time, "<#{write.id}>") + event(16, write.time, [xid].pack('Q<'))
    end
  end

  # A fake spool, whose segments are uploaded at once.
  class Spool
    def initialize(directory, cluster)
      @directory = directory
      @cluster = cluster
      @files = {}
    end

    def path(name)
      File.join(@directory, name)
    end

    def read(name)
      @files[name] && JSON.parse(@files[name])
    end

    def write(name, content)
      @files[name] = JSON.generate(content)
    end

    def add(segment, file)
      File.link(file, @cluster.data(segment))
      @cluster.segments << LOGS::Segment.from_h(JSON.parse(JSON.generate(segment.dump)))
    end
  end

  # One server, which is also the Source of its archiver.
  class Member
    attr_reader :name, :seqno, :count, :ids, :started

    def initialize(name, directory, cluster)
      @name = name
      @directory = FileUtils.mkdir_p(File.join(directory, name)).first
      @cluster = cluster
      @seqno = @count = @logged = 0
      @ids = []
      @files = []
      reinstall_archiver
    end

    def up?
      !@started.nil?
    end

    def start(bootstrap: false, donor: nil)
      @started = @cluster.now
      @resumed = [@seqno, [0, @count]]
      @bootstrapped = bootstrap
      @count = @logged if bootstrap
      transfer_from(donor) if donor
      open_log(startup: true)
    end

    # +lost+: how many groups at the end of its log were not on disk.
    def stop(lost: 0)
      @started = nil
      return if lost.zero? || @ends.size <= lost

      size, @logged = @ends[-1 - lost]
      File.truncate(@files.last, size + 7)
    end

    def rotate
      append(Events.event(4, @cluster.now / 1000, 'next'))
      open_log(startup: false)
    end

    def apply(write)
      @seqno = write.seqno
      return unless write.kind

      @count += 1
      return if write.kind == :failed

      @ids += [write.id]
      xid = write.counters&.fetch(name) || write.seqno
      append(Events.group(write, 0, @logged = @count, xid)) unless write.unlogged_on == name
    end

    def write_locally(xid)
      append(Events.group(Write.new(xid, :transaction, 0, @cluster.now / 1000), LOCAL_DOMAIN, xid))
    end

    def backup
      time = Time.at(@cluster.now / 1000.0)
      Backup.new("at-#{seqno}", name, UUID, seqno, time, time,
                 { 'file' => @files.last, 'position' => @ends.last.first }, ids, nil, nil, [], nil, :fake_zone)
    end

    def state
      return unless up?

      LOGS::Source::State.new(state_uuid: UUID, file: File.basename(@files.last), index: index, datadir: @directory,
                              local_domain: LOCAL_DOMAIN, started: @started, resumed: @resumed,
                              bootstrapped: @bootstrapped, seqno: seqno)
    end

    def state_of(_state_uuid)
      state
    end

    def files
      File
    end

    def log_names(index)
      File.readlines(index, chomp: true)
    end

    def unlogged; end

    def collect(seal: true)
      @collector.poll
      @collector.seal if seal
    end

    def kill_archiver
      @collector&.close
      @collector = LOGS::Collector.new(@spool, self, name, clock: -> { @cluster.now })
    end

    def reinstall_archiver
      @spool = Spool.new(@directory, @cluster)
      kill_archiver
    end

    def close
      @collector.close
    end

    private

    def index
      File.join(@directory, 'bin.index')
    end

    def transfer_from(donor)
      @seqno = donor.seqno
      @count = @logged = donor.count
      @ids = donor.ids
      FileUtils.rm(@files)
      @files = []
    end

    def open_log(startup:)
      @files << File.join(@directory, format('bin.%06d', @files.size + 1))
      @ends = []
      append(Events.head(@cluster.now / 1000, startup, @logged))
      File.write(index, @files.map { |file| "#{file}\n" }.join)
    end

    def append(bytes)
      File.binwrite(@files.last, bytes, mode: 'ab')
      @ends << [File.size(@files.last), @logged]
    end
  end

  # +writes+: the history that the cluster has kept.
  attr_reader :members, :segments, :now, :writes

  def initialize(directory)
    @directory = directory
    @now = 1_800_000_000_000
    @segments = []
    @writes = []
    @members = %w[db1 db2 db3].map { |name| Member.new(name, directory, self) }
    bootstrap(members.first)
    members.drop(1).each { |member| join(member, transfer: true) }
    write
    collect
  end

  def data(segment)
    File.join(@directory, segment.name)
  end

  def running
    members.select(&:up?)
  end

  def seqno
    writes.size
  end

  # Without a kind it only uses up a seqno.
  # +offsets+: for each member, by how much its Xid differs from the seqno.
  def write(kind = :transaction, unlogged_on: nil, on: running, offsets: nil, bare: !offsets.nil?)
    counters = offsets && members.zip(offsets).to_h { |member, offset| [member.name, seqno + 1 + offset] }
    @now += 1000
    writes << Write.new(seqno + 1, kind, @now / 1000, @now / 1000, unlogged_on&.name, counters, bare)
    on.each { |member| member.apply(writes.last) }
    writes.last
  end

  def stop(member, lost: 0)
    member.stop(lost: lost)
    write(nil) if running.any?
  end

  # A member that was ahead takes an IST as soon as the cluster has reached its seqno, as in Galera.
  def join(member, transfer: false)
    donor = running.first if transfer || member.seqno > seqno
    @now += 1000
    member.start(donor: donor)
    writes.drop(member.seqno).each { |write| member.apply(write) }
    write(nil)
  end

  def bootstrap(member)
    @now += 10_000
    @writes = writes.first(member.seqno)
    member.start(bootstrap: true)
    write(nil)
  end

  def collect
    members.each(&:collect)
  end

  def close
    members.each(&:close)
  end
end
