# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/doctor/check_table'

RSpec.describe PuppetX::Galera::Doctor::CheckTable do
  { 'another table' => [%w[`a`.`log` `a`.`Log`], 2, 'tables: `a`.`Log`'],
    'nothing' => [%w[`a`.`log`], 1, nil],
    'the tables that the member could not name' => [%w[`a`.`log`], 3, /\Atables: 2 in all/] }
    .each do |what, (names, count, text)|
    it "leaves #{what} of a finding with an accepted table" do
      table = described_class.new('acceptances' => [{ 'code' => 'unreplicated_tables', 'table' => 'a.log' }])
      finding = { 'check' => 'engines', **PuppetX::Galera::Doctor::TableList.new('tables', names, count).fields(100) }
      expect([table.apply(finding)&.fetch('text'), table.accepted]).to match([text, ['unreplicated_tables']])
    end
  end
end
