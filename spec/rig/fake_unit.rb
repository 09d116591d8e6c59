# frozen_string_literal: true

require 'io/wait'
require 'securerandom'
require 'socket'
require_relative 'waiting'

module Rig
  # Runs the real commands of a unit as systemd would, in a control group. It never restarts by itself.
  class FakeUnit
    GROUPS = '/run/rig-groups'

    # +pid+: of the last main process
    attr_reader :name, :pid

    # +machine+: has the folder for the log, and the words that run a command there. The block gets each new state.
    def initialize(machine, &changed)
      @machine = machine
      @changed = changed
      @name = "galera-rig-#{SecureRandom.hex(4)}.service"
      unless File.exist?("#{GROUPS}/cgroup.procs")
        system('unshare', '--cgroup', 'mount', '-t', 'cgroup2', 'none', *FileUtils.mkdir_p(GROUPS), exception: true)
      end
      Dir.mkdir(group)
      creator = Process.pid
      at_exit { remove if Process.pid == creator } # the group would outlast tools/with-mariadb
    end

    def alive?
      %w[activating active].include?(@state)
    end

    def active?
      @state == 'active'
    end

    # +text+: the lines of its unit file. The block runs after ExecStartPost.
    def start(text, environment, &started)
      raise "#{@machine.name} runs already" if alive?

      await_end
      @text = text
      @environment = { 'HOME' => '/nonexistent', 'INVOCATION_ID' => SecureRandom.hex, 'UNIT_LOG' => log,
                       **text.scan(/^Environment=(\w+)=(.*)/).to_h, **environment }
      File.write(log, "Starting #{@environment['INVOCATION_ID']}\n", mode: 'a')
      run('ExecCondition')
      notifications = listen
      @pid = execute(commands('ExecStart').last, 'NOTIFY_SOCKET' => @machine.path('notify'))
      enter('activating')
      @supervisor = Thread.new { supervise(notifications, &started) }.tap { |one| one.abort_on_exception = true }
    end

    # TERM is an orderly stop. Another signal is a crash, and without one it waits for the end.
    def stop(signal)
      run('ExecStop', 'MAINPID' => pid.to_s) if signal.to_s == 'TERM' && active?
      Process.kill(signal, pid) if signal && alive?
      await_end
    rescue Errno::ESRCH
      await_end
    end

    def await_end
      @supervisor.nil? || @supervisor.join(240) or raise "the server of #{@machine.name} does not end"
    end

    def frozen
      File.write("#{group}/cgroup.freeze", '1')
      yield
    ensure
      File.write("#{group}/cgroup.freeze", '0')
    end

    def remove
      return unless File.directory?(group)

      @supervisor&.kill&.join
      kill_all
      Process.detach(pid) if alive?
      @state = 'inactive'
      Dir.rmdir(group)
    end

    private

    def group
      "#{GROUPS}/#{name}"
    end

    def log
      @machine.path('server.log')
    end

    def enter(state)
      @changed.call(@state = state)
    end

    def commands(key)
      @text.scan(/^#{key}=(.+)/).flatten
    end

    # The prefix + runs a command as root.
    def execute(line, more)
      prefix, command = line.match(/\A([-+]*)(.*)/).captures
      account = %w[setpriv --reuid=mysql --regid=mysql --init-groups] unless prefix.include?('+')
      spawn(@environment.merge(more), 'sh', '-c', 'echo 0 >"$0" && exec "$@"', "#{group}/cgroup.procs",
            *@machine.inside, *account, 'sh', '-fc', "exec #{command}", %i[out err] => [log, 'a'], chdir: '/')
    end

    # The prefix - lets a command fail.
    def run(key, more = {})
      commands(key).each do |line|
        next if Process.wait2(execute(line, more)).last.success? || line.start_with?('-')

        raise "#{line} has failed:\n#{File.readlines(log).last(5).join}"
      end
    end

    def listen
      FileUtils.rm_f(path = @machine.path('notify'))
      Socket.new(:UNIX, :DGRAM).tap do |socket|
        socket.setsockopt(:SOCKET, :PASSCRED, true)
        socket.bind(Addrinfo.unix(path))
        File.chmod(0o777, path)
      end
    end

    def supervise(notifications, &started)
      listener = Thread.new { loop { receive(notifications, &started) } }.tap { |one| one.abort_on_exception = true }
      status = Process.wait2(pid).last
      listener.kill.join
      enter(status.success? ? 'inactive' : 'failed')
      kill_all
      run('ExecStopPost', 'SERVICE_RESULT' => status.success? ? 'success' : 'signal')
    ensure
      listener.kill.join
      notifications.close
    end

    # The scripts of a state transfer run servers, too.
    def receive(notifications)
      message, _, _, sender = notifications.recvmsg
      return unless message.include?('READY=1') && sender.data.unpack1('i') == pid && !active?

      run('ExecStartPost', 'MAINPID' => pid.to_s)
      yield
      enter('active')
    end

    def kill_all
      File.write("#{group}/cgroup.kill", '1')
      Waiting.await("the end of #{name}", every: 0.02) { File.read("#{group}/cgroup.events").include?('populated 0') }
    end
  end
end
