# frozen_string_literal: true

module Lab
  # An HAProxy in the network of a machine, configured as docs/load-balancers.md says.
  class Haproxy
    PAGE = 'docs/load-balancers.md'
    PORT = 3306
    PATIENCE = 60

    # Its configuration and its log are written to `directory`.
    def initialize(machine, members, directory)
      @machine = machine
      @members = members
      @directory = directory
    end

    # Runs it until the block ends.
    def keep
      file = File.join(@directory, 'haproxy.cfg')
      File.write(file, configuration)
      log = File.join(@directory, 'haproxy.log')
      process = Process.spawn(*inside, 'haproxy', '-db', '-f', file, %i[out err] => log)
      Shell.wait_until('HAProxy', seconds: PATIENCE) { !Shell.run(*inside, 'ss', '-Hltn', "sport = :#{PORT}").empty? }
      yield
    ensure
      if process
        Process.kill('TERM', process)
        Process.wait(process)
      end
    end

    def address
      @machine.address
    end

    # The prefix of a command that can reach it
    def inside
      ['nsenter', "--net=#{Network.namespace_path(@machine.name)}"]
    end

    private

    # What the page has, with the members' addresses for their names.
    def configuration
      text = File.read(File.join(Settings.project_dir, PAGE))[/^```\n(listen galera\n.*?)^```/m, 1] or
        raise Error, "#{PAGE} has no configuration of HAProxy"
      @members.reduce(text) { |all, member| all.gsub("#{member.name}.example.com", member.address) }
    end
  end
end
