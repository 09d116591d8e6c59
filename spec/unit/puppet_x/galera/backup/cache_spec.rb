# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/backup/logs/statements'
require 'puppet_x/galera/backup/target'
require_relative '../../../../support/fake_logging_cluster'
require_relative '../../../../support/fake_repository'
require_relative '../../../../support/random_faults'

RSpec.describe PuppetX::Galera::Backup::Logs::Cache do
  include RandomFaults

  backup = PuppetX::Galera::Backup
  logs = backup::Logs

  # In one part, and step by step
  full_proof = Class.new(logs::Proof) do
    def walk(seqno, limit)
      walk_part(seqno, limit, @segments.dup, own_segment)
    end

    def end_of_agreement(step, *)
      step.to
    end
  end

  let(:directory) { Dir.mktmpdir }
  let(:cluster) { FakeLoggingCluster.new(directory) }
  let(:repository) { FakeRepository.new }
  let(:removed) { {} }

  before do
    { 'Spool::DIRECTORY' => directory, 'Proof::PART_SEGMENTS' => 3, 'Indexes::BATCH_BYTES' => 2000,
      'Indexes::PARSED_SEGMENTS' => 4 }.each { |name, value| stub_const("#{logs}::#{name}", value) }
    Dir.mkdir("#{directory}/fake")
    allow(PuppetX::Galera::Durable).to receive(:write) { |path, bytes| File.binwrite(path, bytes) }
  end

  after do
    cluster.close
    FileUtils.rm_r(directory)
  end

  define_method(:archive) { backup::Archive.new(repository) }

  define_method(:answers) do |requests|
    previews = requests.map do |request|
      target = backup::Target.resolve(repository, request)
      [target.to_h, target.legs.map { |leg| [leg.segment.name, leg.from.to_a, leg.to.to_a, leg.stamp] }]
    rescue backup::Error => e
      e.message
    end
    [logs::Coverage.new(archive, repository.backups).spans.map(&:to_a), logs::Statements.new(repository).call, previews]
  end

  define_method(:full_answers) do |requests|
    result = nil # RSpec 3.9 does not return the block's value
    RSpec::Mocks.with_temporary_scope do
      stub_const("#{logs}::Proof", full_proof)
      stub_const("#{logs}::Indexes", Class.new(logs::Indexes) { alias_method :outlines, :segments })
      allow(described_class).to receive(:of).and_return(described_class.new)
      result = answers(requests)
    end
    result
  end

  def requests(random)
    first = repository.backups.sample(random: random)
    [{ 'latest' => true, 'backup' => first.id }, { 'until_seqno' => first.seqno + random.rand(30) },
     { 'until' => (first.time + random.rand(40)).utc.iso8601 }]
  end

  # Some segments arrive late.
  def advance(random)
    3.times do
      3.times { random_event(random) }
      random.rand(5).times { [nil, :transaction].each { |kind| cluster.write(kind) } }
      cluster.members.each { |member| member.collect(seal: random.rand < 0.5) }
    end
    due, late = cluster.segments.partition { random.rand < 0.9 }
    due.each { |segment| archive.add([segment], "#{directory}/upload") { cluster.data(segment) } }
    cluster.segments.replace(late)
  end

  def disturb(random)
    data, indexes = repository.files.keys.partition { |path| path.end_with?('.zst') }
    case random.rand(6)
    when 0 then remove(data.sample(4, random: random))
    when 1 then remove(indexes.sample(2, random: random))
    when 2 then archive.merge(cluster.members.sample(random: random).name, cluster.now * 2)
    when 3 then removed.each { |path, text| repository.write(path, text) }.clear
    else indexes.sample(1, random: random).each { |path| falsify(path, random) }
    end
  end

  def remove(paths)
    paths.each { |path| removed[path] = repository.files.delete(path) }
  end

  # One run gets another transaction, a GTID hole, or local DDL.
  def falsify(path, random)
    index = JSON.parse(repository.files[path])
    segment = index['segments'].sample(random: random)
    run = segment['runs'].sample(random: random)
    case (field = random.rand(3..6))
    when 5 then run[field] = false
    when 6 then segment['local_ddl'] = [[run[1], 'ALTER TABLE t']]
    else run[field] += 1
    end
    repository.write(path, JSON.generate(index))
  end

  (1..Integer(ENV.fetch('GALERA_PROOF_SEEDS', '6'))).each do |seed|
    it "answers as the full proof does while the archive grows and is damaged, with seed #{seed}" do
      random = Random.new(seed)
      allow(SecureRandom).to receive(:hex) { |bytes| random.bytes(bytes).unpack1('H*') }
      10.times do |round|
        repository.backups << cluster.running.sample(random: random).backup if (round % 4).zero? && cluster.write
        round.even? ? advance(random) : disturb(random)
        asked = requests(random)
        expect(answers(asked)).to eq(full_answers(asked)), "round #{round}, #{asked}"
      end
    end
  end
end
