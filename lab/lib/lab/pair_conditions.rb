# frozen_string_literal: true

module Lab
  # Standing conditions, under which a production cluster still serves. Each public method is one: it sets it up, yields
  # for the event, and removes it, unless the status should advise that. They run in a PairCourse.
  module PairConditions
    MOUNT_UNIT = <<~UNIT
      [Unit]
      Before=mariadb.service
      [Service]
      Type=oneshot
      RemainAfterExit=yes
      ExecStart=sh -ec '%<mount>s'
      ExecStop=umount --lazy --no-canonicalize #{Settings::REPOSITORY}
      [Install]
      WantedBy=multi-user.target
    UNIT

    def other_rows
      sql(subject, "#{ModuleFault::HERE} DELETE FROM app.transactions WHERE id = #{@workload.history.promised.first}")
      raise Error, 'the comparison has found no difference' unless operator.galera('compare').status == 2

      yield
    end

    def unmounted_repository(&event)
      cover_repository("mount -t tmpfs -o ro none #{Settings::REPOSITORY}", &event)
    end

    # A fake of a share whose server is gone: nobody answers this file system's requests.
    def hanging_repository(&event)
      cover_repository('test -e /dev/fuse || mknod /dev/fuse c 10 229; exec 3<>/dev/fuse; mount -i -t fuse -o ' \
                       "fd=3,rootmode=40000,user_id=0,group_id=0,allow_other none #{Settings::REPOSITORY}; sleep inf &",
                       &event)
    end

    def reloaded_proxies
      setup.proxy_names.each { |name| ProxyHost.new(Machine.new(name)).systemctl('reload') }
      yield
    end

    def disabled_agent(&event)
      between([subject], 'puppet agent --disable', 'puppet agent --enable', &event)
    end

    def dead_watcher(&event)
      between([subject], 'systemctl stop galera-watch', 'systemctl start galera-watch', &event)
    end

    def no_puppet_server(&event)
      between(setup.servers, 'ip rule add dport 8140 unreachable', 'ip rule del dport 8140 unreachable', &event)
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

    # A unit, so that it lasts through a reboot
    def cover_repository(mount, &event)
      setup.servers.each { |one| one.write('/etc/systemd/system/lab-share.service', format(MOUNT_UNIT, mount: mount)) }
      between(setup.servers, 'systemctl enable --now lab-share', 'systemctl disable --now lab-share', &event)
    end
  end
end
