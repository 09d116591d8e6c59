# frozen_string_literal: true

require_relative '../site/daemon'

# What happens between a change and its turn, on a node with Puppet alone and on one with turns.

module Lab
  # In each row, one application gets a changed file, one a changed unit and one a package upgrade, by rotation.
  class Scenario
    TABLE_ROWS = ['nothing', 'a refusing check', 'a crash', 'a restart by hand', 'a reboot', 'a correction',
                  'a rewritten file'].freeze
    TABLE_COLUMNS = %w[file unit package].freeze

    # `early`: restarts before the turn could come. `restarts` leaves out the starts that the row's event causes.
    Cell = Struct.new(:early, :restarts, :down, :arrived) do
      def to_s
        "#{arrived ? 'arrives' : 'LOST'}, #{restarts} restart#{'s' unless restarts == 1}#{', down meanwhile' if down}"
      end

      def worse_than?(other)
        !arrived || down || early.positive? || restarts > other.restarts
      end
    end

    private

    def applications
      @applications ||= { 'Redis with Sentinel' => [Daemon.redis, Daemon.sentinel], 'nginx' => [Daemon.nginx],
                          'memcached' => [Daemon.memcached] }
    end

    def daemons
      applications.values.flatten
    end

    # The first has Puppet alone.
    def table_machines
      @table_machines ||= cluster.members.first(2)
    end

    def declare_daemons(checked: true, open: false)
      closed = { 'days' => [(Time.now + (3 * 86_400)).strftime('%A')], 'hours' => '01:00-04:00' }
      defines = daemons.map do |one|
        "galera::rolling_service { '#{one.name}': group => 'all', health_command => '#{one.health_command}' }"
      end
      server.machine.write(server.environment.path('manifests/site.pp'), <<~PUPPET)
        node 'puppet.lab.test' {
          include galera::orchestrator
          galera::rolling_group { 'all': window => #{open ? 'undef' : closed} }
        }
        node default {
          #{daemons.map { |one| one.declaration(checked: checked) }.join("\n")}
          Profile::Daemon['redis-server'] -> Profile::Daemon['redis-sentinel']
          if $trusted['hostname'] == '#{table_machines.last.name}' { #{defines.join("\n")} }
        }
      PUPPET
    end

    # Adds what the block does to the cells. A process that has been replaced counts as one restart.
    def counting(cells, early: false)
      before = cells.keys.map { |machine, daemon| daemon.pid(machine) }
      yield
      cells.zip(before) do |((machine, daemon), cell), pid|
        cell.down = true unless comes_up?(machine, daemon)
        next if [0, pid].include?(daemon.pid(machine))

        cell.restarts += 1
        cell.early += 1 if early
      end
    end

    def comes_up?(machine, daemon)
      Shell.wait_until("#{daemon.name} to answer", seconds: 5, every: 0.5) { daemon.answers?(machine) }
      true
    rescue Error
      false
    end

    def upgrade_packages(machines, packages)
      Shell.in_parallel(machines) { |machine| machine.try('apt-get', '-qq', 'install', '--reinstall', *packages) }
    end

    # A package is upgraded after the run, as by unattended-upgrades. A bad value goes to its settings file.
    def make_change(cells, changed, value, checked: true, upgrade: true)
      changed['file'].each { |one| one.file = value }
      changed['unit'].each { |one| one.unit = value }
      changed['package'].each { |one| one.file = value if checked && [value, one.file].include?(Daemon::BAD) }
      declare_daemons(checked: checked)
      counting(cells, early: true) do
        run_nodes(table_machines)
        upgrade_packages(table_machines, changed['package'].flat_map(&:packages)) if upgrade
      end
    end

    def table_event(row)
      return reboot(*table_machines) if row == 'a reboot'

      table_machines.product(daemons).each do |machine, daemon|
        case row
        when 'a crash' then machine.run('systemctl', 'kill', '--signal=KILL', daemon.name)
        when 'a restart by hand' then machine.run('systemctl', 'restart', daemon.name)
        when 'a rewritten file' then daemon.rewrite(machine)
        end
      end
    end

    def set_window(open:)
      declare_daemons(open: open)
      server.apply_own_catalog
    end

    # Returns the cells by machine and daemon.
    def play_row(row, changed, value)
      cells = table_machines.product(daemons).to_h { |key| [key, Cell.new(0, 0, false)] }
      set_window(open: false)
      case row
      when 'a refusing check' then refuse_and_correct(cells, changed, value)
      when 'a correction' then [Daemon::BAD, value].each { |one| make_change(cells, changed, one, checked: false) }
      else make_change(cells, changed, value)
      end
      table_event(row)
      set_window(open: true)
      counting(cells) { expect_ok run_nodes(table_machines).last }
      cells.each { |(machine, daemon), cell| cell.arrived = daemon.current?(machine) }
    end

    # The run after the refusal could have a turn.
    def refuse_and_correct(cells, changed, value)
      make_change(cells, changed, Daemon::BAD)
      set_window(open: true)
      counting(cells, early: true) { run_nodes(table_machines) }
      set_window(open: false)
      make_change(cells, changed, value, upgrade: false)
    end

    # A line for each service, and whether its cell is worse with turns
    def table_lines(row, changed, cells)
      changed.flat_map do |column, services|
        services.map do |daemon|
          alone, turns = table_machines.map { |machine| cells[[machine, daemon]] }
          [format('%-18s %-8s %-15s %-38s %s', row, column, daemon.name, alone, turns), turns.worse_than?(alone)]
        end
      end
    end
  end
end

Lab::Scenario.define 'rolling-table', 'no change is lost or worse off with turns than with Puppet alone' do
  with_other_service do
    packages = daemons.flat_map(&:packages) + %w[curl socat]
    table_machines.each { |machine| Lab::DebianPackages.offer(machine, 'daemons', packages) }
    Lab::Shell.in_parallel(table_machines) { |machine| machine.run('apt-get', '-qq', 'install', 'curl', 'socat') }
    set_window(open: true)
    expect_ok run_nodes(table_machines)
    lines = Lab::Scenario::TABLE_ROWS.each_with_index.flat_map do |row, number|
      note row
      changed = Lab::Scenario::TABLE_COLUMNS.zip(applications.values.rotate(number)).to_h
      table_lines(row, changed, play_row(row, changed, 1001 + number)).each { |line, _| note line }
    end
    header = format('%-18s %-8s %-15s %-38s %s', 'before the turn', 'changed', 'service', 'Puppet alone', 'with turns')
    note ['', header, *lines.map(&:first)].join("\n")
    expect lines.none?(&:last), "worse with turns:\n#{lines.select(&:last).map(&:first).join("\n")}"
    expect_group_status 'all', /\Aall: healthy(?!.*waits)/m
  end
end
