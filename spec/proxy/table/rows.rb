# frozen_string_literal: true

module WriterTable
  # A kind of trouble. +course+ runs in a Cell. With +moves_within+, writes must go on after so many seconds, on another
  # member; without it, the writer must stay and no session may be cut. With +stops_read_port+, no other member can
  # apply the last write, so their reads may fail. With +resumes_within+, writes must go on after so many seconds,
  # on the same member.
  Row = Struct.new(:course, :moves_within, :cuts_rack, :after_first_fault, :stops_read_port, :resumes_within,
                   keyword_init: true)

  def self.stays(**more, &course)
    Row.new(course: course, **more)
  end

  def self.moves(within:, **more, &course)
    Row.new(course: course, moves_within: within, **more)
  end

  ROWS = {
    'overload' => stays { fill_pool(clients: 24, seconds: 4) { last(30) } },
    'pool_blocked' => moves(within: 35) { fill_pool(clients: 12, seconds: 45, once: true) { last(45) } },
    'short_freeze' => stays { site.freeze([site.writer], 'disk') { last(10) } },
    'disk_hangs' => moves(within: 45) { site.freeze([site.writer], 'disk') { last(60) } },
    'device_hangs' => moves(within: 35) { site.freeze([site.writer], 'storage') { last(75) } },
    'binlog_disk_hangs' => moves(within: 35) { site.freeze([site.writer], 'logs') { last(75) } },
    'device_of_pair_hangs' => moves(within: 35) do
      site.without(site.others.last) { site.freeze([site.writer], 'storage') { last(75) } }
    end,
    'device_of_donor_hangs' => moves(within: 35) { desynced { site.freeze([site.writer], 'storage') { last(75) } } },
    'other_device_hangs' => stays(stops_read_port: true, resumes_within: 35) do
      site.freeze([site.others.first], 'storage') { last(50) }
    end,
    # Its watcher dies before the verdict, and again when the server is out of the cluster.
    'other_device_and_watcher' => stays(stops_read_port: true, resumes_within: 48) do
      sick = site.others.first
      site.freeze([sick], 'storage') do
        [12, 40].each do |seconds|
          last(seconds)
          sick.kill_and_restart_watcher
        end
      end
    end,
    'other_device_of_pair_hangs' => stays(stops_read_port: true) do
      site.without(site.others.last) { site.freeze([site.others.first], 'storage') { last(45) } }
    end,
    'two_devices_hang' => stays(stops_read_port: true) do
      site.freeze([site.writer, site.others.first], 'storage') { last(45) }
    end,
    'all_disks_hang' => stays(stops_read_port: true) { site.freeze(site.servers, 'disk') { last(40) } },
    'client_lock' => stays { read_lock(site.write_port(user: 'dumper'), dumps: true) { last(30) } },
    'remote_lock' => moves(within: 20) { read_lock(direct(user: 'dumper'), dumps: true) { last(40) } },
    'local_lock' => moves(within: 20) { read_lock(local) { last(85) } },
    'stuck_thread' => stays { stop_committing_thread { last(35) } },
    'short_link_loss' => stays { site.cut_rack { last(1) } },
    'link_lost' => moves(within: 15, cuts_rack: true) { site.cut_rack { last(30) } },
    'link_and_disk' => moves(within: 15, cuts_rack: true) do
      site.freeze([site.writer], 'disk') { site.cut_rack { last(30) } }
    end,
    # Galera then waits for the returning member, so all writes stop once more.
    'link_heals_first' => moves(within: 25, cuts_rack: true) do
      site.freeze([site.writer], 'disk') { site.cut_rack { last(12) }.then { last(8) } }
    end,
    'link_and_lock' => moves(within: 15, cuts_rack: true) { read_lock(local) { site.cut_rack { last(30) } } },
    'second_hang' => moves(within: 45, after_first_fault: true) { site.freeze([site.writer], 'disk') { last(60) } },
    'second_pool_blocked' => stays(after_first_fault: true) do
      fill_pool(clients: 12, seconds: 35, once: true) { last(35) }
    end
  }.freeze

  # What other clients do meanwhile. Each block runs in a Cell.
  COLUMNS = {
    'none' => -> {},
    'pings' => -> { 3.times { add(site.write_port).repeat(2) { 'SELECT 1' } } },
    'reads' => -> { read_counter },
    'writes' => -> { 4.times { add(site.write_port).repeat(0.1) { 'INSERT shop.t VALUES () RETURNING 1' } } },
    'monitor' => -> { add(direct(user: 'monitor'), counts: false).repeat(5) { "SHOW GLOBAL STATUS LIKE 'Uptime'" } },
    'superuser' => -> { 3.times { add(site.write_port(user: 'admin')).repeat(2) { 'SELECT 1' } } }
  }.freeze

  # A pool with all privileges may hold the lock, until the real holder has been idle for a minute.
  SLOWER = { 'local_lock/superuser' => 75 }.freeze

  # Each row with the traffic that could mislead the watcher, and with reads where they could be stale
  TELLING = %w[
    overload/reads pool_blocked/none short_freeze/reads disk_hangs/{none,pings,reads,monitor} device_hangs/reads
    device_of_{pair,donor}_hangs/none other_device_{hangs,and_watcher,of_pair_hangs}/writes two_devices_hang/pings
    binlog_disk_hangs/reads all_disks_hang/{pings,reads} client_lock/{reads,monitor,superuser} remote_lock/reads
    local_lock/{reads,monitor,superuser} stuck_thread/reads short_link_loss/reads link_lost/reads
    link_and_disk/reads link_heals_first/reads link_and_lock/reads second_hang/reads second_pool_blocked/none
  ].freeze

  # Only a lock can be mistaken for that of a pool with all privileges.
  def self.cells(patterns)
    all = ROWS.keys.product(COLUMNS.keys).map { |names| names.join('/') }
    all = all.grep_v(%r{(?<!client_lock|local_lock)/superuser})
    (patterns.empty? ? TELLING : patterns).flat_map do |pattern|
      found = all.select { |name| File.fnmatch?(pattern, name, File::FNM_EXTGLOB) }
      found.empty? ? abort("test-writer: no cell matches #{pattern}") : found
    end
  end
end
