# frozen_string_literal: true

require_relative '../member/status_file'

module PuppetX
  module Galera
    class Comparison
      # The statements of other members that this one has failed to apply. MariaDB ignores such an error in DDL, and
      # leaves the statement in a file of the data directory.
      class ApplyFailures
        NAME = /\AGRA_\d+_(\d+)/.freeze
        # An application may repeat a failing statement all day.
        MOST = 1000
        MAX_BYTES = 65_536

        def initialize(datadir, directory: Background::StatusFile::DIRECTORY)
          @datadir = datadir
          @settled = Background::StatusFile.new('_settled-failures', directory: directory)
        end

        # The seqnos of the statements that name this table
        def of(key)
          words = key.split('.').map { |hex| word([hex].pack('H*')) }
          statements.select { |_, text| words.all? { |word| word.match?(text) } }.keys
        end

        # These tables have compared equal, so the failures so far explain no later difference in them.
        def settle(keys)
          return if statements.empty?

          @settled.write('seqnos' => (settled | keys.flat_map { |key| of(key) }).max(MOST))
        end

        private

        # The file has the default schema as a word of its own, too.
        def word(name)
          Regexp.new("(?<![\\w$])#{Regexp.escape(name.gsub('`', '``'))}(?![\\w$])".b, Regexp::NOENCODING)
        end

        def settled
          @settled.read.fetch('seqnos', [])
        end

        def statements
          @statements ||= begin
            files = Dir.children(@datadir).grep(NAME).to_h { |name| [name[NAME, 1].to_i, File.join(@datadir, name)] }
            (files.keys.max(MOST) - settled).to_h { |seqno| [seqno, statement_in(files.fetch(seqno))] }
          end
        end

        # The server's account owns the folder, so a link is not followed.
        def statement_in(path)
          File.open(path, File::RDONLY | File::NOFOLLOW | File::NONBLOCK, binmode: true) { |file| file.read(MAX_BYTES) }
              .to_s
        end
      end
    end
  end
end
