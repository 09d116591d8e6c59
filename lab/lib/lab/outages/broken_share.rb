# frozen_string_literal: true

module Lab
  # Covers the repository on some machines while a block runs. A unit does that, so it lasts through a reboot.
  module BrokenShare
    UNIT = <<~TEXT.freeze
      [Unit]
      Before=mariadb.service
      [Service]
      Type=oneshot
      RemainAfterExit=yes
      ExecStart=sh -ec '%<mount>s'
      ExecStop=umount --lazy --no-canonicalize #{Settings::REPOSITORY}
      [Install]
      WantedBy=multi-user.target
    TEXT

    module_function

    def unmounted(machines, &)
      cover(machines, "mount -t tmpfs -o ro none #{Settings::REPOSITORY}", &)
    end

    # A fake of a share whose server is gone: nobody answers this file system's requests.
    def hanging(machines, &)
      cover(machines, 'test -e /dev/fuse || mknod /dev/fuse c 10 229; exec 3<>/dev/fuse; mount -i -t fuse -o ' \
                      "fd=3,rootmode=40000,user_id=0,group_id=0,allow_other none #{Settings::REPOSITORY}; sleep inf &",
            &)
    end

    def cover(machines, mount)
      machines.each do |machine|
        machine.write('/etc/systemd/system/lab-share.service', format(UNIT, mount: mount))
        machine.run('systemctl', 'enable', '--now', 'lab-share')
        machine.sync
      end
      yield
      machines.each { |machine| machine.run('systemctl', 'disable', '--now', 'lab-share') }
    end
    private_class_method :cover
  end
end
