# frozen_string_literal: true

require 'fileutils'
require_relative '../system/durable'
require_relative '../system/node_certificate'
require_relative '../system/owned_file'

module PuppetX
  module Galera
    # The node's certificate and key, and the certificates of Puppet's CA, where mariadbd can read them:
    #
    #   member.pem  key and certificate, in one file so that they are never of two kinds; only mariadbd may read it
    #   ca.pem      what the certificates of the others are verified with
    #   unread      exists while a running server may still use the previous ones
    class MemberCertificate
      # +group+ may read the key, too.
      def initialize(directory, user, group: nil)
        @directory = directory
        @user = user
        @group = group
      end

      # As Puppet's are now, for nobody else, and in use?
      def current?
        !File.exist?(unread) && wanted.all? { |name, (content, mode)| file(name, mode).right?(content) }
      end

      # The block makes a running server read the files, unless only their owner or mode has changed. If it fails, the
      # next run writes them again.
      def write
        FileUtils.mkdir_p(@directory, mode: 0o755)
        Durable.write(unread, '') unless same_content?
        wanted.each { |name, (content, mode)| file(name, mode).write(content) }
        yield if File.exist?(unread)
        Durable.unlink(unread)
      end

      private

      def unread
        File.join(@directory, 'unread')
      end

      def same_content?
        wanted.all? do |name, (content, _)|
          path = File.join(@directory, name)
          File.file?(path) && File.read(path) == content
        end
      end

      def wanted
        @wanted ||= {
          'ca.pem' => [File.read(NodeCertificate.authority_path), 0o644],
          'member.pem' => [NodeCertificate.key + File.read(NodeCertificate.path), @group ? 0o640 : 0o600]
        }
      end

      def file(name, mode)
        OwnedFile.new(File.join(@directory, name), @user, mode, group: @group)
      end
    end
  end
end
