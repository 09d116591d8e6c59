# frozen_string_literal: true

require 'puppet'
require_relative '../../lib/puppet/face/galera'

# The text of docs/commands.md, from the help of `puppet galera`.
module CommandReference
  # An option that has the same meaning in this many actions is explained once.
  COMMON_FROM = 4
  OTHER_HOSTS = ", or another with an operator's certificate"
  HOSTS = "Hosts: run the actions as root. Any host with an [operator's certificate](orchestrator.md#operators) " \
          "can take the place of the orchestrator's."

  module_function

  def text
    face = Puppet::Face[:galera, '0.1.0']
    usages = face.usages.sort.map(&:last)
    index = usages.map { |usage| ["[`#{usage.action.name}`](##{usage.action.name})", usage.action.summary] }
    common = common_options(usages)
    parts = ['# Commands', "<!-- Written by 'rake commands' from the help of 'puppet galera'. Do not edit. -->",
             table(%w[action purpose], index), '## All actions', prose(face.description), HOSTS,
             table(['common option', 'meaning'], common), *usages.flat_map { |usage| section(usage, common) }]
    "#{parts.compact.join("\n\n")}\n"
  end

  def completion
    PuppetX::Galera::Cli::Completion.bash(Puppet::Face[:galera, '0.1.0'].usages)
  end

  def options(usage)
    usage.options.map { |option| ["`#{option.optparse.first}`", option.summary] }
  end

  def common_options(usages)
    usages.flat_map { |usage| options(usage) }.tally.select { |_, count| count >= COMMON_FROM }.keys.sort
  end

  def section(usage, common)
    action = usage.action
    host = usage.run_on.sub(OTHER_HOSTS, '').delete_suffix(', as root')
    ["## #{action.name}", "#{action.summary} Run on #{host}.", "    #{usage.synopsis}", prose(action.description),
     *option_lists(options(usage), common), ['```console', *usage.examples, '```'].join("\n"),
     "JSON: #{action.returns}".sub(': A hash:', ' keys:').gsub(/'(\w+)'/, '`\1`')]
  end

  def option_lists(rows, common)
    names = (common & rows).map { |name, _| "`#{name[/[a-z-]+/]}`" }
    [table(%w[option meaning], rows - common), ("[Common options](#all-actions): #{names.join(', ')}." if names.any?)]
  end

  def table(heading, rows)
    [heading, %w[--- ---], *rows].map { |row| "| #{prose(row.join(' | '))} |" }.join("\n") if rows.any?
  end

  # Options become code, unless they are already.
  def prose(text)
    text.gsub(/`[^`]*`|--[a-z][a-z-]*/) { |found| found.start_with?('`') ? found : "`#{found}`" }
  end
end
