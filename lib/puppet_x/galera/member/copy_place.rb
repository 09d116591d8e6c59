# frozen_string_literal: true

require_relative '../system/advised_error'
require_relative '../system/command'
require_relative '../system/durable'

module PuppetX
  module Galera
    # The directory that holds kept copies. The server's account changes it wherever it may, because an NFS server by
    # default gives root no privileges.
    class CopyPlace
      # +account+: the AccountFiles of the server's account.
      def initialize(path, account)
        @path = path
        @account = account
      end

      # Root lists the copies, so it must be able to enter the directory.
      def check
        return if File.executable?(@path) && (open_to_account? || File.writable?(@path))

        raise AdvisedError.new("cannot use #{@path}",
                               "mount it writable, and give it to #{@account.user} with mode 0755")
      end

      def make(copy)
        open_to_account? ? @account.perform { Dir.mkdir(copy, 0o700) } : @account.make_directory(copy)
      end

      def remove(copy)
        open_to_account? ? @account.remove(copy) : @account.remove_directory(copy)
      end

      # Durable when it returns
      def rename(copy, target)
        open_to_account? ? @account.perform { rename_here(copy, target) } : rename_here(copy, target)
      end

      private

      def rename_here(copy, target)
        File.rename(copy, target)
        Durable.sync_directory(@path)
      end

      def open_to_account?
        Command.run(*@account.command('test', '-r', @path, '-a', '-w', @path)).ok?
      end
    end
  end
end
