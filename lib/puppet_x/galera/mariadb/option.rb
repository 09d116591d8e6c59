# frozen_string_literal: true

require_relative 'datadir_library'

module PuppetX
  module Galera
    # One option of MariaDB, as an argument (`--Loose-skip-log-bin=1`) or a line of an option file spells it.
    class Option
      PREFIXES = /\A(?:(?:loose|skip|disable|enable|maximum)_)+/.freeze
      OFF = /\A(off|false|0)\z/i.freeze

      # In lower case, with underscores, and with all its prefixes.
      attr_reader :spelling
      # nil without '='.
      attr_reader :value

      # The last value that these arguments give to a setting; nil if there is none, or if it is empty.
      def self.last_value(texts, name)
        DatadirLibrary.call(:last_value, name, *texts) unless texts.empty?
      end

      def initialize(text)
        @spelling = text.delete_prefix('--').sub(/[=#].*/m, '').strip.downcase.tr('-', '_')
        @value = text.split('=', 2)[1]
      end

      # Without `loose_`, which only makes an unknown option no error.
      def name
        spelling.sub(/\A(?:loose_)+/, '')
      end

      # Without any prefix. Some options have one in their own name, such as skip_name_resolve.
      def stem
        spelling.sub(PREFIXES, '')
      end

      # +shortest+: the shortest abbreviation of the setting that mariadbd accepts.
      def sets?(setting, shortest)
        name.start_with?(shortest) && setting.start_with?(name)
      end

      def loose?
        name != spelling
      end

      # Whether a prefix switches it off.
      def off?
        name.start_with?('skip_', 'disable_')
      end

      # For a Boolean option or a plugin: whether a prefix or the value switches it off.
      def turned_off?
        off? || OFF.match?(value.to_s)
      end
    end
  end
end
