# frozen_string_literal: true

# Run by tools/test-backup: random statements on a real cluster, and restores and replicas that must equal its dumps.
# GALERA_SEEDS=7,20-30 chooses the seeds. What a failure leaves is kept in build/differential.
require_relative '../support/archived_cluster'
require_relative '../support/loopback_replica'
require_relative 'differential/dump'
require_relative 'differential/generator'

RSpec.describe 'a restore after random statements' do
  backup = ArchivedCluster::BACKUP
  quiet = ArchivedCluster::QUIET
  snapshot = Struct.new(:seqno, :dumps, :contents, :hazards)
  names = %w[db1 db2]
  rounds = 8
  seeds = ENV.fetch('GALERA_SEEDS', '1-20').split(',').flat_map { |part| [*part.to_i..Integer(part[/\d*\z/])] }
  totals = Hash.new(0)
  succeeded = []
  cluster = nil

  before(:context) { File.write('/tmp/rows.tsv', (1..30).map { |id| "#{id * 2}\t#{id}\tloaded\n" }.join) }

  after(:context) do
    cluster&.stop
    puts '', totals.sort.map { |what, count| "#{count} #{what}" }, "#{succeeded.size} statements succeeded",
         "kinds that never did: #{(Differential::Generator::KINDS - succeeded).join(', ')}"
  end

  let(:script) { +'' }
  let(:hazards) { [] }

  define_method(:execute) do |statements, member|
    script << "-- on #{member}\n#{statements}\n"
    output = cluster.sql(statements, on: member, force: true).scrub
    succeeded.concat(output.scan(/^ran (\w+)$/).flatten)
    hazards << :partial if output.match?(/^may have failed halfway$/)
  end

  define_method(:begin_with) do |generator|
    (cluster ||= ArchivedCluster.new).reset
    cluster.sql("#{generator.setup} UNINSTALL SONAME IF EXISTS 'auth_ed25519'")
    names.each { |member| cluster.sql(generator.global_settings, on: member) }
    execute(generator.statements(20, 'db1'), 'db1')
    cluster.back_up(on: generator.pick(names))
    hazards.clear
  end

  define_method(:roll) do |change|
    names.each { |member| execute(change, member) }
    execute('INSERT INTO audit (v) VALUES (1)', 'db1')
    hazards << :rolling
  end

  define_method(:take_snapshot) do
    seqno = cluster.mark
    servers = cluster.members.values.map(&:server)
    contents = cluster.contents('db2')
    snapshot.new(seqno, servers.map { |server| Differential::Dump.of(server.socket) }, contents, hazards.dup)
  end

  # The position before the marker, unless that is ambiguous
  define_method(:target_at) do |seqno|
    backup::Target.resolve(cluster.repository, 'until_seqno' => seqno - 1)
  rescue backup::Error => e
    e.text.include?('is next to DDL') ? backup::Target.resolve(cluster.repository, 'until_seqno' => seqno) : raise
  end

  # What the dumps show, and what a rehearsal would report
  define_method(:differences) do |session, live|
    [Differential::Dump.differences(Differential::Dump.of(session.query('SELECT @@socket').join), live.dumps),
     backup::Contents.new(session, quiet).differences(live.contents)]
  end

  # The notes and differences of a restore
  define_method(:restored) do |live|
    target = target_at(live.seqno)
    [target.to_h['notes'], *cluster.restore(target) { |session| differences(session, live) }]
  end

  # The same of a replica. A problem counts as a refusal.
  define_method(:followed) do |replica, live|
    cluster.archive
    raise backup::Error, replica.problems.values.join('; ') if (replica.follow - ['logs_incomplete']).any?

    [replica.host['notes'].values.flatten, *replica.session { |session| differences(session, live) }]
  end

  # Any other refusal is a failure.
  def reason_for(refusal, live)
    if live.hazards.include?(:rolling) && refusal.match?(/did not replicate 'ALTER |audit has 2 columns/)
      'a rolling schema change'
    elsif live.hazards.include?(:partial) && refusal.match?(/position \S+ (GRANT|REVOKE|SET|\w+ USER) /)
      'a GRANT that failed halfway'
    elsif script.include?('other.t1 LIKE tmp') && refusal.include?('ERROR 1677')
      'the copy of a temporary table'
    elsif script.match?(/USING HASH.*OPTIMIZE LOCAL/m) && refusal.match?(/has \d+ columns/)
      "OPTIMIZE LOCAL has removed a hash key's column on one member"
    end
  end

  # What MariaDB does not log, with the lines of a dump that may then differ. These are never rows.
  def warnings(notes, live)
    grant = live.hazards.include?(:partial) && notes.any?(/check the accounts/)
    { 'a GRANT that failed halfway' => (/\b(GRANT|CREATE USER|DEFAULT ROLE) / if grant),
      'the copy of a temporary table' => (/: \) ENGINE=.* CHARSET=/ if notes.any?(/check the character set/)) }.compact
  end

  define_method(:verdict) do |live, replica = nil|
    notes, found, alarms = replica ? followed(replica, live) : restored(live)
    warned = warnings(notes, live).select { |_, lines| found.any?(lines) }
    announced = found.any? && found.all?(Regexp.union(warned.values))
    next "with the right rows, and a warning of #{warned.keys.join(' and ')}" if announced

    expect(found).to be_empty, "at seqno #{live.seqno}:\n#{found.first(12).join("\n")}"
    next 'equal to one member where the members differ' unless live.dumps.uniq.one?

    expect(alarms).to eq([])
    'equal to both members'
  rescue backup::Error => e
    "refused after #{reason_for(e.text, live) or raise}"
  end

  # Yields a snapshot in the middle, and one at the end.
  define_method(:run_rounds) do |generator, &block|
    middle = generator.pick([*1...rounds])
    rolling = generator.pick([*1..rounds]) if generator.chance?(0.1)
    (1..rounds).filter_map do |round|
      cluster.archive([generator.pick(names)]) if generator.chance?(0.06)
      roll(generator.rolling_change) if round == rolling
      generator.pick(names).then { |member| execute(generator.statements(15, member), member) }
      block.call(take_snapshot) if [middle, rounds].include?(round)
    end
  end

  seeds.each do |seed|
    it "gives the cluster's data or is refused, with seed #{seed}" do
      begin_with(generator = Differential::Generator.new(seed))
      snapshots = run_rounds(generator, &:itself)
      cluster.archive
      snapshots.each { |live| totals["restores #{verdict(live)}"] += 1 }
    end

    it "does the same on a replica, with seed #{seed}", :replica do
      stub_const("#{LoopbackReplica::REPLICA}::Host::GAP_SECONDS", 0)
      begin_with(generator = Differential::Generator.new(seed))
      cluster.archive
      (replica = LoopbackReplica.new).follow
      run_rounds(generator) { |live| totals["replicas #{verdict(live, replica)}"] += 1 }
    ensure
      replica&.remove
    end
  end

  after do |example|
    next unless example.exception

    folder = "build/differential/#{example.description[/\d+\z/]}"
    FileUtils.rm_rf(folder)
    FileUtils.mkdir_p(folder)
    FileUtils.cp_r('/srv/backups', folder)
    cluster.members.each do |name, member|
      FileUtils.cp(Dir["#{member.server.datadir}/galera-bin.*"], *FileUtils.mkdir("#{folder}/#{name}"))
    end
    File.write("#{folder}/failure", example.exception.message)
    File.write("#{folder}/statements.sql", script)
    File.write("#{folder}/servers.log", cluster.errors)
    next if cluster.whole?

    cluster.stop
    cluster = nil
  end
end
