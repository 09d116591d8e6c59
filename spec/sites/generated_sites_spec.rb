# frozen_string_literal: true

require_relative 'survey'

RSpec.describe "generated sites of release #{Releases.last}" do
  seeds = ENV.fetch('GALERA_SEEDS', '1-20').split(',').flat_map { |part| [*part.to_i..Integer(part[/\d*\z/])] }
  survey = Sites::Survey.new

  before(:context) do
    raise ArgumentError, 'GALERA_SEEDS names no seed; write it as 7,20-30' if seeds.empty?

    survey.run(seeds)
    RSpec.configuration.reporter.message(survey.summary)
  end

  it 'compile with the working tree as with the release, apart from the listed differences' do
    expect(survey.unlisted).to be_empty, survey.report
  end

  it 'are mostly valid for the release' do
    least = seeds.size < 15 ? 0.25 : 0.75 # a few sites may be unlucky
    expect(survey.share).to be >= least, [survey.summary, *survey.refusals.first(10)].join("\n")
  end
end
