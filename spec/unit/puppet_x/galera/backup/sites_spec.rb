# frozen_string_literal: true

require 'spec_helper'
require_relative '../../../../support/two_sites'

RSpec.describe 'a move between sites, in every order of its steps' do
  def outcomes(other = [:start, 'db1'])
    TwoSites.new([:demote, 'db1'], [:demote, 'db2'], [:promote, 'db4'], other).outcomes
  end

  def mutate(name, &methods)
    stub_const("#{TwoSites::SITES}::#{name}", Class.new(TwoSites::SITES.const_get(name), &methods))
  end

  it 'lets either the cluster start or the replica take over, and loses no write' do
    expect(outcomes).to contain_exactly(:promoted, :started_again)
  end

  it 'promotes at most one of two replicas' do
    expect(outcomes([:promote, 'db5'])).to contain_exactly(:promoted)
  end

  it 'has at most one writable site while a promotion is taken back, and always a way to one' do
    sites = TwoSites.new([:demote, 'db1'], [:demote, 'db2'], [:promote_and_undo, 'db4'], [:start, 'db1'])
    expect(sites.outcomes).to contain_exactly(:promoted, :started_again)
  end

  it 'stops no member for a forgotten drill, unlike the mutant that arms a member in spite of it' do
    explore = -> { TwoSites.new([:forget_drill, 'db4'], [:start, 'db1']).outcomes }
    expect(explore.call).to contain_exactly(:started_again)
    mutate(:Fence) { define_method(:review) { |**terms| super(**terms).tap { @marks.add('armed') } } }
    expect(explore.call).to include(:stopped_by_drill)
  end

  it 'finds the mutant that withdraws nothing' do
    mutate(:Takeover) { define_method(:withdraw) { nil } }
    expect(TwoSites.new([:demote, 'db1'], [:promote, 'db4']).outcomes).to include(:no_way_out)
  end

  it 'finds the mutant that claims only after it has seen the demotion' do
    mutate(:Takeover) { define_method(:claim) { |id, &go| go.call(final_seqno.tap { @records.add('promoting', id) }) } }
    expect(outcomes).to include(:two_sites, :lost_write)
  end
end
