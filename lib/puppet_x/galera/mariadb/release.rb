# frozen_string_literal: true

module PuppetX
  module Galera
    # A release series of MariaDB, such as 10.11. Its patch releases can use each other's data, and compare as equal.
    class Release
      include Comparable

      # Also a package's version, which may begin with an epoch
      VERSION = /\A(?:\d+:)?(?<major>[1-9]\d)\.(?<minor>\d{1,2})(?!\d)/.freeze

      attr_reader :numbers

      # nil if +text+ does not begin with a version of MariaDB.
      def self.parse(text)
        found = VERSION.match(text.to_s.b)
        new(found[:major].to_i, found[:minor].to_i) if found
      end

      def initialize(major, minor)
        @numbers = [major, minor].freeze
      end

      def <=>(other)
        numbers <=> other.numbers if other.is_a?(Release)
      end

      def to_s
        numbers.join('.')
      end
    end
  end
end
