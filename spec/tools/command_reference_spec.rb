# frozen_string_literal: true

require_relative '../../tools/lib/command_reference'

RSpec.describe CommandReference do
  it "is in docs/commands.md ('rake commands' writes it)" do
    page = File.read(File.expand_path('../../docs/commands.md', __dir__), encoding: 'UTF-8')
    expect(page).to eq(described_class.text)
  end

  it 'has its completion in files/' do
    expect(File.read(File.expand_path('../../files/completion.bash', __dir__))).to eq(described_class.completion)
  end

  it 'has exit codes and an example for each action' do
    Puppet::Face[:galera, '0.1.0'].usages.each do |name, usage|
      expect(usage.help).to match(/^Exit codes: 0.*^EXAMPLES:\n.*puppet galera #{name}/m)
    end
  end
end
