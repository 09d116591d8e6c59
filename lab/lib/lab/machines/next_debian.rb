# frozen_string_literal: true

require 'fileutils'
require_relative 'debian_packages'

module Lab
  # The packages with which a member on Debian 12 upgrades to Debian 13, and goes back to MariaDB of Debian 12. They are
  # downloaded once, and kept beside the root trees.
  module NextDebian
    FROM = Platform.named('debian12')
    TO = Platform.named('debian13')
    # The answers of somebody who types the commands
    APT_CONF = <<~CONF
      APT::Get::Assume-Yes "true";
      Dpkg::Options:: "--force-confold";
      Dpkg::Use-Pty "false";
    CONF

    module_function

    # Gives each machine a repository for either release. Its sources name the old one, so that replacing that name
    # selects the new one, as with a mirror.
    def offer(machines)
      repositories = { FROM.suite => File.join(tree(FROM.name), Roots::REPOSITORY), TO.suite => packages }
      machines.each do |machine|
        repositories.each { |suite, source| FileUtils.cp_r(source, File.join(machine.disk, 'srv', suite)) }
        machine.write('/etc/apt/sources.list', "deb [trusted=yes] file:/srv/#{FROM.suite} ./\n")
        machine.write('/etc/apt/apt.conf.d/90answers', APT_CONF)
        machine.run('debconf-set-selections', input: "debconf debconf/frontend select Noninteractive\n")
        machine.sync
      end
    end

    def tree(name)
      Roots.provide([name]).fetch(name)
    end

    def packages
      installed = tree("#{FROM.name}#{Roots::INSTALLED}")
      DebianPackages.once("#{installed}-to-#{TO.suite}", installed: installed, from: TO, command: %w[full-upgrade])
    end
    private_class_method :tree
  end
end
