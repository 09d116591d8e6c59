# frozen_string_literal: true

require_relative '../system/command'
require_relative 'unfit_file'

module PuppetX
  module Galera
    module Snapshot
      # What a snapshot is, seen from its first bytes and not from its name: how it is compressed and what is inside.
      class Format
        HEAD = 4096
        TAR_MAGIC_AT = 257
        COMPRESSIONS = {
          gzip: ["\x1F\x8B".b, 'gzip'],
          xz: ["\xFD7zXZ\x00".b, 'xz'],
          zstd: ["\x28\xB5\x2F\xFD".b, 'zstd']
        }.freeze
        PACKAGES = { 'gzip' => 'gzip', 'xz' => 'xz-utils', 'zstd' => 'zstd', 'tar' => 'tar',
                     'mbstream' => 'mariadb-backup', 'mariadb-backup' => 'mariadb-backup' }.freeze
        CONTENT_TOOLS = { sql: [], tree: ['mariadb-backup'], tar: %w[tar mariadb-backup],
                          xbstream: %w[mbstream mariadb-backup] }.freeze

        # +content+ is :sql, :tree (a directory), :tar or :xbstream; +decompress+ a command or nil.
        attr_reader :content, :decompress

        # path:: where it lies now, which may be a fetched copy
        # source:: what it is called in errors: the catalog's name for it
        # expected:: :auto, :sql or :mariabackup. Raises Puppet::Error where it is something else, or where a program
        #            that is needed to read it is missing.
        def initialize(path, source:, expected: :auto)
          @path = path
          @source = source
          @content = File.directory?(path) ? :tree : look_inside
          check_expected(expected)
          CONTENT_TOOLS.fetch(content).each { |program| self.class.need(program, source) }
        end

        def sql?
          content == :sql
        end

        def self.need(program, source)
          return if Command.which(program)

          raise Puppet::Error, "#{program} is needed for the snapshot #{source} but is not installed; put a resource " \
                               "for the package #{PACKAGES.fetch(program)} before this one"
        end

        private

        attr_reader :source

        def look_inside
          head = File.binread(@path, HEAD) || ''.b
          _, (_, program) = COMPRESSIONS.find { |_, (magic, _)| head.start_with?(magic) }
          if program
            self.class.need(program, source)
            @decompress = [program, '--decompress', '--stdout']
            head = first_bytes_of(program)
          end
          content_of(head)
        end

        def first_bytes_of(program)
          command = [Command.environment, program, '--decompress', '--stdout', '--', @path, { err: File::NULL }]
          IO.popen(command, 'rb') { |pipe| pipe.read(HEAD) || ''.b }
        end

        def content_of(head)
          return :xbstream if head.start_with?('XBSTCK01')

          tar = head[TAR_MAGIC_AT, 5] == 'ustar'
          unfit = tar ? UnfitFile.in_tar(head) : UnfitFile.what(head)
          return tar ? :tar : :sql unless unfit

          raise Puppet::Error, "the snapshot #{source} is #{unfit}. A snapshot must be a SQL dump or a mariabackup " \
                               'copy (a directory, tar or xbstream); files may be compressed with gzip, xz or zstd'
        end

        def check_expected(expected)
          return if expected == :auto || (expected == :sql) == sql?

          raise Puppet::Error, "the snapshot #{source} is #{sql? ? 'a SQL dump' : 'a mariabackup copy'}, but the " \
                               "catalog sets format => #{expected}"
        end
      end
    end
  end
end
