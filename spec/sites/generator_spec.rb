# frozen_string_literal: true

require_relative '../../tools/lib/releases'
require_relative 'generator'

RSpec.describe Sites::Generator do
  signatures = nil
  before(:context) { signatures = Sites::Signatures.new(Releases.source(Releases.last)) }

  define_method(:site) { |seed| described_class.new(seed, signatures).site }

  it 'makes a site from its seed alone' do
    first = site(1)
    expect(site(2).files).not_to eq(first.files)
    expect(site(1)).to eq(first)
  end

  it 'sets every parameter of the last release that does not name another part of the site' do
    used = (1..150).flat_map { |seed| site(seed).marks.map { |mark| mark.name[/\A[\w:]+/] } }.uniq
    offered = used.grep(/\Agalera::(?!site\z)/).map { |name| name.rpartition('::').first }.uniq.flat_map do |name|
      (signatures[name].types.keys - Sites::Parameters::REFERENCES).map { |parameter| "#{name}::#{parameter}" }
    end
    expect(offered).to include('galera::member::datadir', 'galera::backup::keep', 'galera::orchestrator::listen')
    expect(offered.grep_v(/\Agalera::(host|leader|follower|arbitrator|reboot)::/) - used).to be_empty
  end
end
