# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/doctor/zone_check'

RSpec.describe PuppetX::Galera::Doctor::ZoneCheck do
  { [[0, 0, 0], 0] => [], [[1, 2, 3], 0] => [], [[1, 1, 2], 0] => [1], [[1, 1, 2, 2], 0] => [1, 2],
    [[1, 1, 2, 2], 1] => [], [[0, 1], 1] => [0], [[1, 1, nil], 0] => [] }.each do |(segments, arbitrators), wanted|
    it "reports #{wanted} of servers in #{segments} with #{arbitrators} arbitrators" do
      weights = { 'pc.weight' => '1', 'wsrep_cluster_weight' => (segments.size + arbitrators).to_s }
      results = segments.each_with_index.to_h do |segment, number|
        ["db#{number}", { 'facts' => segment && weights.merge('gmcast.segment' => segment.to_s) }]
      end
      rows = results.keys.map { |name| { 'certname' => name, 'address' => name, 'role' => 1 } }
      expect(described_class.new(rows, results).findings.map { |one| one['text'][/\d+/].to_i }).to eq(wanted)
    end
  end
end
