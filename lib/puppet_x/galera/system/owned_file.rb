# frozen_string_literal: true

require 'etc'
require_relative 'durable'

module PuppetX
  module Galera
    # A file of an account of the node's, mariadbd's for instance, which holds what others may not read or change.
    class OwnedFile
      Owner = Struct.new(:uid, :gid)
      private_constant :Owner

      # +group+: instead of the account's own.
      def initialize(path, user, mode, group: nil)
        @path = path
        @user = user
        @mode = mode
        @group = group
      end

      # Is it there, of this account and mode alone? +content+: and with this, where that is asked.
      def right?(content = nil)
        stat = File.lstat(@path)
        stat.file? && (stat.mode & 0o7777) == @mode && [stat.uid, stat.gid] == [owner.uid, owner.gid] &&
          (content.nil? || File.read(@path) == content)
      rescue Errno::ENOENT
        false
      end

      def write(content)
        Durable.write(@path, content, mode: @mode, owner: owner)
      end

      private

      def owner
        Owner.new(account.uid, @group ? Etc.getgrnam(@group).gid : account.gid)
      end

      def account
        Etc.getpwnam(@user)
      rescue ArgumentError
        raise Puppet::Error, "the user #{@user} does not exist on this node: install MariaDB first"
      end
    end
  end
end
