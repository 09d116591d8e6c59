# frozen_string_literal: true

require 'yaml'

# Only `./run-tests release` explores them all, so a change of a plan would outdate one unnoticed.
RSpec.describe "the simulator's mutants" do
  root = File.expand_path('../..', __dir__)

  it 'each replace a text that their plan has exactly once' do
    changes = YAML.load_file("#{root}/native/simulator/mutants.yaml").flat_map { |mutant| [mutant, *mutant['also']] }
    outdated = changes.reject { |change| File.read("#{root}/#{change['file']}").scan(change['text']).one? }
    expect(outdated).to be_empty, "these no longer apply:\n#{outdated.to_yaml}"
  end
end
