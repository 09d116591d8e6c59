# frozen_string_literal: true

require_relative 'broken_share'
require_relative '../clients/sql'

module Lab
  # Standing conditions, under which a production cluster still serves. Each public method is one: it sets it up, yields
  # for the event, and removes it, unless the status should advise that. They run in a PairCourse.
  module PairConditions
    def other_rows
      sql(subject, "#{Sql::LOCAL}; DELETE FROM app.transactions WHERE id = #{@workload.history.promised.first}")
      raise Error, 'the comparison has found no difference' unless operator.galera('compare').status == 2

      yield
    end

    def unmounted_repository(&)
      BrokenShare.unmounted(setup.servers, &)
    end

    def hanging_repository(&)
      BrokenShare.hanging(setup.servers, &)
    end

    def reloaded_proxies
      setup.proxy_names.each { |name| ProxyHost.new(Machine.new(name)).systemctl('reload') }
      yield
    end

    def disabled_agent(&)
      between([subject], 'puppet agent --disable', 'puppet agent --enable', &)
    end

    def dead_watcher(&)
      between([subject], 'systemctl stop galera-watch', 'systemctl start galera-watch', &)
    end

    def no_puppet_server(&)
      between(setup.servers, 'ip rule add dport 8140 unreachable', 'ip rule del dport 8140 unreachable', &)
    end

    def no_orchestrator
      @server.stop_orchestrator
      yield
      @server.start_orchestrator
    end

    def member_in_maintenance
      command!('maintenance', subject.certname, 'on', '--reason', 'disks')
      yield
    end

    def paused_cluster
      command!('pause', '--reason', 'audit')
      yield
      command('resume')
    end

    def read_only_member
      sql(subject, 'SET GLOBAL read_only = ON')
      yield
      Status.query(subject, 'SET GLOBAL read_only = OFF') # if it runs
    end

    private

    def between(machines, start, finish)
      machines.each { |machine| machine.run('sh', '-c', start) }.each(&:sync)
      yield
      machines.each { |machine| machine.run('sh', '-c', finish) }
    end
  end
end
