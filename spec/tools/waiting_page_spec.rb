# frozen_string_literal: true

# Users search docs/waiting.md for the text of a wait, so each heading must be one that a plan prints.
RSpec.describe 'docs/waiting.md' do
  root = File.expand_path('../..', __dir__)
  # "a role in cluster '${name}'"; what is interpolated may hold braces itself.
  interpolation = /\$\{(?<inside>(?:[^{}]|\{\g<inside>\})*)\}/
  reasons = Dir[File.join(root, 'plans/**/*.plan')].flat_map do |file|
    File.readlines(file).grep(/'for' *=>| waiting\("/)
        .flat_map { |line| line.gsub(interpolation, '…').scan(/"([^"]*)"/).flatten }
  end
  sections = File.readlines(File.join(root, 'docs/waiting.md'), chomp: true).grep(/^### /)
                 .map { |line| line.delete_prefix('### ') }

  it 'has the texts of the plans as its headings' do
    expect(sections.length).to be > 20
    expect(sections - reasons).to be_empty
  end
end
