# frozen_string_literal: true

# docs/waiting.md has a section on everything that the plans of the module may wait for, under the words they say.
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

  it 'tells of each, and of nothing else' do
    expect(reasons.length).to be > 20
    expect(sections.sort).to eq(reasons.uniq.sort)
  end
end
