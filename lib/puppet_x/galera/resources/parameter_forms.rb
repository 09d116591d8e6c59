# frozen_string_literal: true

require 'resolv'
require_relative '../system/duration'

module PuppetX
  module Galera
    # The durations, sizes, paths and URLs that manifests take, for the function galera::checked.
    module ParameterForms
      # For each kind, the Puppet type of its standard spelling, and its description in errors.
      KINDS = {
        'duration' => ['Integer[1]', "a duration with its unit, such as '90s', '1h30m' or '30 days'"],
        'delay' => ['Integer[0]', "0, or a duration with its unit, such as '90s' or '1h30m'"],
        'timeout' => ['Integer[1]', "a number of seconds or a duration, such as 90 or '2h'"],
        'turn_timeout' => ['Integer[1]', "up to 3600 seconds, or a duration with its unit, such as 90 or '5m'"],
        'wait' => ['Integer[0, 3600]', "at most an hour, in seconds or with a unit, such as 90 or '5m'"],
        'connect_wait' => ['Integer[1, 600]', "1 to 600 seconds, such as 45 or '45s'"],
        'handover' => ['Integer[0, 300]', "at most 300 seconds, such as 3 or '3s'"],
        'socket' => ['Galera::Listen_address', "an address with a port, such as '0.0.0.0:8146' or '[::1]:8146'"],
        'bind' => ['Galera::Proxy_address', "an address with a port, such as '0.0.0.0:3306' or '[::1]:3306'"],
        'listen' => ["Variant[Galera::Address, Enum['0.0.0.0', '::']]",
                     "an address without a port, such as '192.0.2.4', or '0.0.0.0' for all"],
        'ip' => ['Pattern[/\A(\d+(\.\d+){3}|\h*(:[\h.]*){2,7})\z/]', "an IP address, such as '192.0.2.4'"],
        'rate' => ['Pattern[/\A[1-9]\d*[KMG]\z/]', "a whole number of KB, MB or GB a second, such as '20MB'"],
        'memory' => ['Pattern[/\A[1-9](\d{2,}M|\d*G)\z/]',
                     "a whole number of MB or GB, at least 100 MB, such as '512MB' or '16GB'"],
        'schedule' => ['Pattern[/\A[\w*][\w ,.:*\/~+-]*\z/]',
                       "a calendar event of systemd, such as 'hourly' or 'Mon..Fri 02:30'"],
        'path' => ['Galera::Absolute_path',
                   "an absolute path with only ASCII letters, digits and . _ + @ -, such as '/srv/galera'"],
        'run_files' => ['Array[Pattern[/\A\/(var\/)?run\/[\w.\/-]+\z/]]',
                        "paths in /run with only ASCII letters, digits and . _ -, such as ['/run/reboot-required']"],
        'source' => ['Variant[Pattern[/\A(\/|puppet:\/\/)/], Deferred]',
                     "an absolute path or a Puppet URL, such as '/srv/shop.sql' or 'puppet:///modules/site/shop.sql'"],
        'repository' => ['Galera::Repository',
                         'a folder or an ASCII URL without a password, whose path has only letters, digits, spaces ' \
                         "and . _ + @ -, such as '/mnt/backup', 's3://bucket/prefix' or 'sftp://user@host:22/path'"],
        'endpoint' => ['Pattern[/\Ahttps?:\/\/[^\s@]+\z/]',
                       "a URL without credentials, such as 'https://s3.example.com'"],
        'orchestrator' => ['Galera::Orchestrator_url',
                           "a URL such as 'https://puppet.example.com:8146', or an array of them"],
        'postgresql' => ['Hash',
                         "a hash such as { 'hosts' => ['pg.example.com:5432'], 'database' => 'plans', " \
                         "'user' => 'puppet' }, with the password in postgresql_password"],
        'hosts' => ['Array[Pattern[/\A(?!\w+:\/\/)[^\s,]+\z/], 1, 8]',
                    "an array of 1 to 8 hosts or socket directories, such as ['pg1', 'pg2:5433'], without URLs"]
      }.freeze
      # Durations for which a bare number means seconds
      IN_SECONDS = %w[timeout turn_timeout wait connect_wait handover].freeze
      # A retention of one year must cover a leap year.
      YEAR = 366 * 86_400
      # 'Mb' may mean megabits.
      SIZE = %r{\A(\d+) ?(?![KMG]i?b)((?i:[kmg]))(?i:i?b)?(?:/s)?\z}.freeze
      # Errors do not quote such a value.
      CREDENTIALS = /:.*@|password/i.freeze

      # The standard spelling of a value. One that is not understood is left for the type to refuse.
      def self.normalize(kind, value)
        return value.map { |one| normalize(kind, one) } if value.is_a?(Array)
        return seconds(value) if %w[duration delay].include?(kind) && value
        return value unless value.is_a?(String)

        case kind
        when 'rate', 'memory' then size(value)
        when *IN_SECONDS then Duration.unitless?(value) ? OptionValues.plain(value).to_i : seconds(value)
        when 'orchestrator' then value.chomp('/')
        else value
        end
      end

      # What the type of a kind cannot tell
      def self.valid?(kind, value, given)
        return false if kind == 'turn_timeout' && given.is_a?(Integer) && given > 3600 # YAML's 5:00 is five hours

        kind != 'ip' || value.match?(Resolv::AddressRegex)
      end

      # YAML reads 02:30 as a number of seconds.
      def self.hint(kind, value)
        return unless %w[schedule turn_timeout].include?(kind) && value.is_a?(Integer) && value.between?(60, 86_399)

        time = Time.at(value).utc.strftime('%T').delete_suffix(':00')
        return ". YAML reads #{time.delete_prefix('0')} as hours and minutes" if kind == 'turn_timeout'

        ". YAML may have converted it: write '#{time}' with the quotes"
      end

      # A bare number may mean days as well as seconds.
      def self.seconds(value)
        text = OptionValues.plain(value)
        text == '0' ? 0 : Duration.sum(text, year: YEAR) || text
      end

      def self.size(text)
        match = SIZE.match(OptionValues.plain(text))
        match ? "#{match[1]}#{match[2]}".upcase : text
      end
      private_class_method :seconds, :size
    end
  end
end
