# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet/face/galera'

# The text of docs/commands.md, from the help of `puppet galera`.
module CommandReference
  module_function

  def text
    face = Puppet::Face[:galera, '0.1.0']
    usages = face.usages.sort.map(&:last)
    index = usages.map { |usage| ["[`#{usage.action.name}`](##{usage.action.name})", usage.action.summary] }
    parts = ['# Commands', "<!-- Written by 'rake commands' from the help of 'puppet galera'. Do not edit. -->",
             table(%w[action purpose], index), '## All actions', prose(face.description),
             *usages.flat_map { |usage| section(usage) }]
    "#{parts.compact.join("\n\n")}\n"
  end

  def completion
    PuppetX::Galera::Cli::Completion.bash(Puppet::Face[:galera, '0.1.0'].usages)
  end

  def section(usage)
    action = usage.action
    options = usage.options.map { |option| ["`#{option.optparse.first}`", option.summary] }
    ["## #{action.name}", "#{action.summary} Run on #{usage.run_on}.", "    #{usage.synopsis}",
     prose(action.description), table(%w[option meaning], options), ['```console', *usage.examples, '```'].join("\n"),
     "JSON: #{action.returns.gsub(/'(\w+)'/, '`\1`')}"]
  end

  def table(heading, rows)
    [heading, %w[--- ---], *rows].map { |row| "| #{prose(row.join(' | '))} |" }.join("\n") if rows.any?
  end

  # Options become code, unless they are already.
  def prose(text)
    text.gsub(/`[^`]*`|--[a-z][a-z-]*/) { |found| found.start_with?('`') ? found : "`#{found}`" }
  end
end
