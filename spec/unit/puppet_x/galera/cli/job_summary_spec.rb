# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/cli/job_summary'

RSpec.describe PuppetX::Galera::Cli::JobSummary do
  it 'is not among the remarks' do
    word = described_class.attach({ 'task' => 'compare' }, {}) do |request|
      { 'said' => ['db1', request.fetch('summary'), 'a remark'] }
    end
    expect(word['said']).to eq(['db1', 'a remark'])
  end
end
