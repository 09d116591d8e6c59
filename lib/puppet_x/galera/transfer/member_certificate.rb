# frozen_string_literal: true

require 'fileutils'
require 'json'
require_relative '../system/durable'
require_relative '../system/owned_file'
require_relative 'first_certificate'
require_relative 'keyring'
require_relative 'reload'

module PuppetX
  module Galera
    # The files with which a member's server authenticates to the others:
    #
    #   member.pem    key and certificate, in one file so that they are never of two kinds; only mariadbd may read it
    #   ca.pem        what the certificates of the others are verified with
    #   keyring.json  the cluster's Keyring, from which both are made; without it, they are the FirstCertificate
    #   adopted*.pem  that certificate, in a cluster that had TLS before it was adopted
    #   holders.json  the nodes that have this revision of the keyring
    #   rsync-*       the passwords of files/rsync-for-sst, which are made from it, too
    #   unread        exists while a running server may still use the previous ones
    #   stale         the systemd invocation of a server that trusts another authority than those of ca.pem
    class MemberCertificate
      DIRECTORY = '/var/lib/galera-member/tls'

      # +group+ may read the key, too. +keys+: as in galera_certificate.
      def initialize(directory, user, group: nil, keys: nil)
        @directory = directory
        @user = user
        @group = group
        @keys = keys
        @reload = Reload.new(path('unread'))
        @first = FirstCertificate.new(directory)
      end

      # As they should be, for nobody else, and in use?
      def current?
        return true if @keys == 'undecided' && !stored.fields && !File.exist?(path('member.pem'))

        !@reload.pending? && keyring.fields == stored.fields &&
          wanted.all? { |name, (content, mode)| content ? file(name, mode).right?(content) : !File.exist?(path(name)) }
      end

      # The block makes a running server read the files, unless only their owner or mode has changed. If it fails or
      # returns false, the next run tries again. +invocation+: that of the running server.
      def write(invocation = nil, &reload)
        FileUtils.mkdir_p(@directory, mode: 0o755)
        @reload.request unless same_content?
        Durable.write(path('stale'), invocation) if invocation && drops_authority?
        keyring.write(path('keyring.json'))
        @stored = keyring
        wanted.each { |name, (content, mode)| content ? file(name, mode).write(content) : Durable.unlink(path(name)) }
        @first.forget unless keyring.authorities.include?(Keyring::PUPPET)
        @reload.attempt(&reload)
      end

      # Whether a server with these `key`, `cert` and `ca` was started with the site's own certificate
      def foreign?(files)
        files.key?('key') && files['key'] != path('member.pem')
      end

      def adopted?(invocation)
        @first.adopted? && state['stale_invocation'] == invocation
      end

      # The server reloads only the files that it was started with, so it has to restart before the keys can change.
      def adopt(files, invocation, datadir)
        FileUtils.mkdir_p(@directory, mode: 0o755)
        @first.adopt(files, @user, datadir)
        Durable.write(path('stale'), invocation)
      end

      def first_keys?
        stored.authorities.first == Keyring::PUPPET
      end

      # An orchestrator that has lost its store sends fewer names, so none is ever removed.
      def add_holders(names)
        return unless @keys.is_a?(Hash) && revision(@keys) == revision(stored.fields) && (names - holders).any?

        Durable.write(path('holders.json'), JSON.generate({ revision(@keys) => (holders | names).sort }))
      end

      # For a Galera::Key_state
      def state
        { 'keyring' => stored.to_plan, 'loaded' => !@reload.pending?, 'holders' => holders,
          'stale_invocation' => (File.read(path('stale')) if File.exist?(path('stale'))) }
      end

      def puppet_key?
        File.exist?(path('member.pem')) && first_keys? && !@first.adopted?
      end

      private

      def revision(fields)
        fields.to_h.values_at('origin', 'revision').join(' ')
      end

      def holders
        JSON.parse(File.read(path('holders.json'))).fetch(revision(stored.fields), [])
      rescue Errno::ENOENT
        []
      end

      def stored
        @stored ||= Keyring.read(path('keyring.json'), @first)
      end

      def keyring
        @keyring ||= given&.replaces?(stored) ? given : stored
      end

      def given
        return Keyring.from_plan(@keys, @first) if @keys.is_a?(Hash)

        Keyring.new(nil, @first) if @keys == Keyring::PUPPET
      end

      def drops_authority?
        File.exist?(path('ca.pem')) && (stored.authorities - keyring.authorities).any?
      end

      def path(name)
        File.join(@directory, name)
      end

      def same_content?
        wanted.all? { |name, (content, _)| content == (File.read(path(name)) if File.file?(path(name))) }
      end

      def wanted
        @wanted ||= { 'ca.pem' => [keyring.ca_pem, 0o644],
                      'member.pem' => [keyring.member_pem, @group ? 0o640 : 0o600],
                      'rsync-login' => [keyring.rsync_login, 0o600],
                      'rsync-accepted' => [keyring.rsync_accepted, 0o600] }
      end

      def file(name, mode)
        OwnedFile.new(path(name), @user, mode, group: @group)
      end
    end
  end
end
