# frozen_string_literal: true

require 'optparse'

module Lab
  # What a machine boots: a Debian release with a Puppet agent on it, and where that agent has its files. Debian's own
  # package of the agent keeps to Debian's directories, a gem to those of upstream's packages. Where `imitation` names a
  # folder of the lab, its scripts lay the tree out as another system.
  Platform = Struct.new(:name, :suite, :packages, :gems, :confdir, :ssldir, :statedir, :imitation, keyword_init: true)

  class Platform # rubocop:disable Style/Documentation -- above
    # The program, by its path where no PATH of a service has it.
    def puppet
      imitation ? '/opt/puppetlabs/bin/puppet' : 'puppet'
    end

    # Ruby 3.1: see files/quick_autoload.rb.
    def slow_ruby?
      suite == 'bookworm' && !imitation
    end

    # Where pluginsync puts what modules bring.
    def plugindir
      File.join(File.dirname(statedir), 'lib')
    end

    DEBIAN = { packages: %w[puppet-agent], gems: [], confdir: '/etc/puppet', ssldir: '/var/lib/puppet/ssl',
               statedir: '/var/cache/puppet/state' }.freeze
    # What of a gem's dependencies would have to be compiled comes from Debian.
    GEM = { packages: %w[ruby ruby-racc], confdir: '/etc/puppetlabs/puppet', ssldir: '/etc/puppetlabs/puppet/ssl',
            statedir: '/opt/puppetlabs/puppet/cache/state' }.freeze
    ALL = [
      new(name: 'debian12', suite: 'bookworm', **DEBIAN),
      new(name: 'debian13', suite: 'trixie', **DEBIAN),
      new(name: 'forky', suite: 'forky', **DEBIAN, packages: %w[openvox-agent]),
      new(name: 'debian11', suite: 'bullseye', gems: ['puppet:~> 7.0'], **GEM),
      new(name: 'openvox', suite: 'trixie', gems: ['openvox:~> 8.0'], **GEM),
      new(name: 'openvox9', suite: 'trixie', gems: ['openvox:~> 9.0'], **GEM),
      new(name: 'el9-imitation', suite: 'bookworm', gems: ['puppet:~> 8.0'], imitation: 'el9-imitation',
          **GEM, packages: GEM[:packages] + %w[dnf rpm createrepo-c])
    ].freeze
    DEFAULT = ALL.first

    # What the option --platform says: "debian13" is for all members, "db3=debian13" for one.
    def self.choice(text)
      member, platform = text.include?('=') ? text.split('=', 2) : ['all', text]
      Settings.address(member) unless member == 'all'
      { member => named(platform).name }
    rescue Error => e
      raise OptionParser::InvalidArgument, e.message
    end

    def self.named(name)
      ALL.find { |platform| platform.name == name } or
        raise Error, "there is no platform '#{name}'; there are: #{ALL.map(&:name).join(', ')}"
    end
  end
end
