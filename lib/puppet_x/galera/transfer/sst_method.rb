# frozen_string_literal: true

require_relative '../system/command'

module PuppetX
  module Galera
    # What a way to transfer the state needs on the node, as donor and as joiner.
    module SstMethod
      # Programs and the Debian package that each comes with.
      PROGRAMS = {
        'mariabackup' => { 'mariadb-backup' => 'mariadb-backup', 'mbstream' => 'mariadb-backup', 'socat' => 'socat' },
        'rsync' => { 'rsync' => 'rsync' }
      }.freeze
      # The line with which galera::host blocks transfers that rsync cannot encrypt.
      BLOCKED = /^ssl-mode = STUNNEL_IS_MISSING$/.freeze
      # The line with which it records the cluster's choice of a method.
      DEFAULT = /^# sst_default = mariabackup\r?$/.freeze

      module_function

      # Raises Puppet::Error that names what is missing, and how to get it.
      def check(method)
        missing = PROGRAMS.fetch(method, {}).reject { |program, _| installed?(program) }
        return if missing.empty?

        raise Puppet::Error, "state transfers by #{method} need #{missing.keys.join(', ')}, not found on this node: " \
                             "install the package #{missing.values.uniq.join(', ')}"
      end

      # Fields of galera_observe. +file+ is the option file of the plan.
      def observe(file)
        chosen = file && File.file?(file) && File.binread(file).match?(DEFAULT)
        { 'sst_default' => ('mariabackup' if chosen),
          'has_backup_programs' => [*PROGRAMS.fetch('mariabackup').keys, 'openssl'].all? { |one| installed?(one) } }
      end

      # Why a server with this option file of the plan could not join, or nil. Incremental transfers are blocked, too.
      def obstacle(file)
        return unless file && File.exist?(file) && File.binread(file).match?(BLOCKED)

        'it could not join, because sst_tls is set and stunnel is not installed'
      end

      def installed?(program)
        ENV.fetch('PATH', '').split(':').push('/usr/bin', '/usr/sbin', '/bin').any? do |directory|
          File.executable?(File.join(directory, program))
        end
      end
      private_class_method :installed?
    end
  end
end
