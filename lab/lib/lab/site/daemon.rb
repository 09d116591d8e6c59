# frozen_string_literal: true

module Lab
  # One of Debian's services, as profile::daemon declares it. Its settings file and its unit each have a number, which
  # can be read back from the running process.
  class Daemon
    BAD = 'no-such'

    attr_reader :name, :packages
    # A number, or BAD
    attr_accessor :file, :unit

    def self.nginx
      new('nginx', %w[nginx nginx-common], { 'path' => '/etc/nginx/conf.d/lab.conf', 'check' => '/usr/sbin/nginx -t' },
          settings: "server { listen 8080; return 200 'NUMBER'; }", bad: 'no-such directive;',
          health: 'curl -fsS http://127.0.0.1:8080', reads: 'curl -fsS http://127.0.0.1:8080')
    end

    def self.memcached
      reads = "echo stats settings | socat - TCP:127.0.0.1:11211 | sed -n 's/^STAT maxconns //p'"
      new('memcached', %w[memcached], { 'path' => '/etc/memcached.conf' },
          settings: "-u memcache\n-l 127.0.0.1\n-c NUMBER", bad: '--no-such',
          health: 'echo version | socat - TCP:127.0.0.1:11211 | grep -q VERSION', reads: reads)
    end

    def self.redis
      new('redis-server', %w[redis-tools redis-server], copied('redis'),
          settings: "dir /var/lib/redis\nmaxclients NUMBER", bad: 'no-such directive',
          health: 'redis-cli ping', reads: 'redis-cli config get maxclients', rewrites: 'redis-cli config rewrite')
    end

    def self.sentinel
      cli = 'redis-cli -p 26379'
      new('redis-sentinel', %w[redis-sentinel], copied('sentinel'),
          settings: "dir /var/lib/redis\nsentinel monitor lab 127.0.0.1 6379 1\n" \
                    'sentinel down-after-milliseconds lab NUMBER',
          bad: 'no-such directive', health: "#{cli} ping", rewrites: "#{cli} sentinel flushconfig",
          reads: "#{cli} sentinel master lab | grep -A1 ^down-after")
    end

    def self.copied(name)
      { 'path' => "/etc/redis/#{name}.conf.puppet", 'copy' => "/etc/redis/#{name}.conf" }
    end
    private_class_method :copied

    def initialize(name, packages, attributes, **texts)
      @name = name
      @packages = packages
      @attributes = attributes
      @texts = texts
      @file = @unit = 1000
    end

    def declaration(checked:)
      limit = unit == BAD ? 'ExecStartPre=/no-such' : "LimitCORE=#{unit}"
      values = @attributes.merge('settings' => "#{settings(file)}\n", 'unit' => limit, 'checked' => checked)
      "profile::daemon { '#{name}': * => #{values} }"
    end

    def health_command
      @texts[:health]
    end

    # Puts the settings that are in force back on the disk: by itself if it can, or as an editor's stale buffer would.
    def rewrite(machine)
      return machine.run('sh', '-c', @texts[:rewrites]) if @texts[:rewrites]

      machine.write(@attributes['path'], "#{settings(file_in_force(machine))}\n")
    end

    def pid(machine)
      Integer(machine.run('systemctl', 'show', '--value', '-p', 'MainPID', name))
    end

    def answers?(machine)
      machine.try('sh', '-c', health_command).ok?
    end

    # Whether the process runs with the declared file and unit, and with the installed program
    def current?(machine)
      process = "/proc/#{pid(machine)}"
      file_in_force(machine) == file &&
        machine.try('cat', "#{process}/limits").out.match?(/core file size +#{unit} /) &&
        !machine.try('readlink', "#{process}/exe").out.include?('(deleted)')
    end

    private

    def settings(value)
      value == BAD ? @texts[:bad] : @texts[:settings].sub('NUMBER', value.to_s)
    end

    def file_in_force(machine)
      machine.try('sh', '-c', @texts[:reads]).out[/\d+/]&.to_i
    end
  end
end
