# frozen_string_literal: true

require 'digest'
require 'fileutils'
require 'json'
require_relative 'script'

module Upstream
  # The verdict on each test, and the SQL that it ran. A verdict counts until the code changes.
  class Results
    FAILURES = ['wrong', 'false alarm'].freeze
    LOST_MEMBER = 'not restored, because Galera itself has lost a member'
    CODE = '{lib/puppet_x,spec/backup,spec/support}/**/*.rb'

    def initialize(folder, names)
      @folder = File.join(folder, 'results')
      @names = names
      @code = Digest::SHA256.hexdigest(Dir.glob(CODE).sort.map { |file| File.binread(file) }.join)
      FileUtils.mkdir_p(@folder)
    end

    def record(name, script, fields)
      File.binwrite(path(name, 'sql'), script)
      sent = script.lines.count("#{Script::DELIMITER}\n")
      File.write(path(name, 'json'), JSON.pretty_generate(fields.merge('sent' => sent, 'code' => @code)))
    end

    def passed?(name)
      result = read(name)
      !result.nil? && !FAILURES.include?(result['verdict'])
    end

    # Also with other code
    def refused_before?(name)
      stored(name).to_h.fetch('verdict', '').start_with?('refused')
    end

    def summary
      all = @names.to_h { |name| [name, read(name)] }.compact
      sent, failed = %w[sent failed].map { |field| all.values.sum { |result| result[field] } }
      groups = all.group_by { |_, result| result['verdict'] }.sort.flat_map do |verdict, results|
        ["#{results.size} #{verdict}", *results.filter_map { |name, result| detail(name, result) }]
      end
      ["#{all.size} of #{@names.size} tests, with #{sent} statements of which #{failed} failed", *groups]
    end

    private

    def detail(name, result)
      "  #{name}: #{result['details'].first}" if result['details'].any?
    end

    def path(name, extension)
      File.join(@folder, "#{name.tr('/', '.')}.#{extension}")
    end

    def stored(name)
      JSON.parse(File.read(path(name, 'json'))) if File.exist?(path(name, 'json'))
    end

    # The product has no part in the loss of a member.
    def read(name)
      result = stored(name)
      result if result && (result['code'] == @code || result['verdict'] == LOST_MEMBER)
    end
  end
end
