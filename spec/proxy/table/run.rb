# frozen_string_literal: true

# One site of tools/test-writer. It takes cells from a folder until none is left, and prints a line for each.

require 'optparse'
require_relative 'cell'
require_relative 'site'

def take_cell(folder)
  name = Dir.children(folder).min or return
  File.delete("#{folder}/#{name}")
  name.split('+')
rescue Errno::ENOENT
  retry # another site was quicker
end

$stdout.sync = true
options = {}
folder, = OptionParser.new { |known| ['--release FOLDER', '--direct', '--record'].each { |one| known.on(one) } }
                      .parse(ARGV, into: options)
site = WriterTable::Site.new(release: options[:release], direct: options[:direct])
begin
  site.start
  while (names = take_cell(folder))
    row = WriterTable::ROWS.fetch(names.first)
    recording = "native/tests/watch/recorded/#{names.join('+')}.jsonl" if options[:record]
    result = WriterTable::Cell.new(site, row, WriterTable::COLUMNS.fetch(names.last), recording: recording).run
    name = names.join('/')
    passed = result.meets?(WriterTable::SLOWER.fetch(name, row.moves_within), row.resumes_within)
    puts "#{passed ? 'passed' : 'FAILED'} #{name}: #{result}"
  end
ensure
  site.remove
end
