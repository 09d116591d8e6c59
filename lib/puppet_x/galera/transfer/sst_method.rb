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
      # The mode that it has chosen. A site's own `ssl-mode` is followed by no such line with the member's key.
      SSL_MODE = /^ssl-mode = (DISABLED|STUNNEL_IS_MISSING|VERIFY_\w+(?=\r?\ntkey {5}=))/.freeze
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
        text = file && File.file?(file) ? File.read(file, encoding: 'UTF-8').scrub : ''
        { 'sst_default' => ('mariabackup' if text.match?(DEFAULT)), 'sst_ssl_mode' => text[SSL_MODE, 1],
          'stunnel' => !Command.which('stunnel').nil?,
          'has_backup_programs' => [*PROGRAMS.fetch('mariabackup').keys, 'openssl'].all? { |one| installed?(one) } }
      end

      # Why a server with this option file of the plan could not join, or nil. Incremental transfers are blocked, too.
      def obstacle(file)
        return unless file && File.file?(file) && File.binread(file).match?(BLOCKED)

        'it could not join, because state transfers are encrypted and stunnel is not installed'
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
