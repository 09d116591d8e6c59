# frozen_string_literal: true

require 'json'

# The reports that tools/record-reports has written
module RecordedReports
  FOLDER = File.expand_path('../reports', __dir__)
  SERIES = %w[10.11 11.8].freeze
  DUTIES = %i[writer readers donor backup].freeze
  # By code, the level of each duty. native/tests/watch/duties_test.cc compares the same page with the watcher's table.
  TABLE = File.read(File.expand_path('../../docs/duties.md', __dir__)).scan(/^\| `(\w+)` (.*)/)
              .to_h.transform_values { |levels| DUTIES.zip(levels.scan(/\w+/)).to_h }.freeze

  def self.codes
    Dir.glob('*/*.jsonl', base: FOLDER).map { |file| File.basename(file, '.jsonl') }.uniq.sort
  end

  # The components would contradict those of members that are replayed from another moment.
  def self.read(series, code)
    File.readlines(File.join(FOLDER, series, "#{code}.jsonl")).map do |line|
      JSON.parse(line, symbolize_names: true).tap { |one| one[:details].delete(:components) if code != 'two_primaries' }
    end
  end
end
