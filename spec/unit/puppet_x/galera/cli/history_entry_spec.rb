# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/cli/history_entry'

RSpec.describe PuppetX::Galera::Cli::HistoryEntry do
  YAML.safe_load(File.read("#{MODULE_ROOT}/spec/fixtures/timeline.yaml")).each do |stored, by, text|
    it "shows #{stored.inspect}" do
      expect(described_class.of('at_ms' => 1999, 'text' => stored))
        .to include('time' => '1970-01-01T00:00:01Z', 'by' => by, 'member' => nil, 'text' => text)
    end
  end

  it "shows a member's orders without their ids" do
    entry = { 'at_ms' => 0, 'member' => 'db1', 'text' => 'is asked to run (stop 0.2); a job (backup c430f5fad4fd)' }
    expect(described_class.of(entry)).to include('by' => nil, 'text' => 'is asked to run (stop); a job (backup)')
  end
end
