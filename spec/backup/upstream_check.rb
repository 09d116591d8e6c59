# frozen_string_literal: true

# Run by tools/test-backup: the SQL of MariaDB's own tests on a real cluster, then a backup, its verification, and a
# rehearsal. mariadb-dump judges both the restore and the product's comparison.
# Results are kept in build/upstream, and a run continues with the tests that have not passed with this code.
require_relative '../support/archived_cluster'
require 'puppet_x/galera/backup/rehearsal'
require 'puppet_x/galera/backup/verification'
require_relative 'upstream/outcome'
require_relative 'upstream/results'
require_relative 'upstream/test_file'

RSpec.describe "a restore after one of MariaDB's tests" do
  backup = ArchivedCluster::BACKUP
  quiet = ArchivedCluster::QUIET
  debian = File.read('/etc/debian_version').to_i
  folder = "build/upstream/debian#{debian}"
  tests = Upstream::TestFile.select(Dir.glob("#{folder}/package/usr/share/*/*-test").fetch(0), 110, debian % 2)
  results = Upstream::Results.new(folder, tests.map(&:name))
  cluster = nil
  $stdout.sync = true

  before(:context) do
    system('cp -a /var/lib/mysql /tmp && mount -t tmpfs -o mode=755 tmpfs /var/lib && mv /tmp/mysql /var/lib',
           exception: true)
  end

  before do
    stub_const("#{backup}::Logs::Omissions::SHOWN", 10**6)
    stub_const("#{backup}::Rehearsal::MAX_PROBLEM", 10**9)
  end

  after(:context) do
    cluster&.stop
    puts '', results.summary
  end

  define_method(:clean_up) do
    drops = cluster.everywhere(<<~SQL, schema: nil)
      SELECT CONCAT('DROP DATABASE IF EXISTS `', REPLACE(schema_name, '`', '``'), '`;') FROM information_schema.schemata
        WHERE schema_name NOT IN ('mysql', 'information_schema', 'performance_schema');
      SELECT CONCAT('DROP ', IF(is_role = 'Y', 'ROLE', 'USER'), ' IF EXISTS ', QUOTE(user),
        IF(is_role = 'Y', '', CONCAT('@', QUOTE(host))), ';') FROM mysql.user
        WHERE host <> 'localhost' OR user NOT IN ('root', 'mysql', 'mariadb.sys')
    SQL
    cluster.sql("SET foreign_key_checks = 0;\n#{drops.uniq.join("\n")}", schema: nil, force: true)
    cluster.reset
  end

  # Sequences may be ahead, which the dump cannot judge. It also fails for a view whose table is gone.
  def dump(socket)
    Differential::Dump.of(socket, force: true).reject { |line, _| line.match?(/ (DO|SELECT) SETVAL\(/) }
  end

  # Returns how many statements have failed, and the seqno after them; nil if the cluster has not survived them.
  define_method(:feed) do |test, member|
    _, errors, = Open3.capture3('timeout', '300', 'mariadb', '--no-defaults', '--skip-ssl', '--force', '--binary-mode',
                                "--socket=#{cluster.members[member].server.socket}", '--default-character-set=utf8mb4',
                                stdin_data: test.script.text, binmode: true)
    [errors.scan(/^ERROR \d+/).size, cluster.mark]
  rescue RuntimeError, Puppet::Error
    causes = cluster.errors.scrub.scan(/(?:Could not execute|Inconsistency detected|got signal).{0,150}/)
    raise if causes.empty?

    results.record(test.name, test.script.text,
                   'verdict' => Upstream::Results::LOST_MEMBER, 'details' => causes, 'failed' => 0)
    nil
  end

  # Returns the restored State, if there is one, and the problems.
  define_method(:rehearse) do
    restored = nil
    allow(backup::Contents).to receive(:new).and_wrap_original do |original, session, progress|
      original.call(session, progress).tap do |contents|
        restored ||= Upstream::State.new(dump(session.query('SELECT @@socket').join), contents) unless session.server
      end
    end
    rehearsal = backup::Rehearsal.new(cluster.repository, *cluster.repository.backups)
    problem = rehearsal.obstacle || rehearsal.call(quiet).problem
    [restored, restored ? [*problem&.split(', '), *verification_problem] : [problem]]
  end

  define_method(:verification_problem) do
    backup::Verification.new(cluster.repository, quiet).call(cluster.repository.backups.last)
    nil
  rescue backup::Damaged => e
    e.text
  end

  define_method(:begin_with_backup) do |member|
    unless cluster&.whole?
      cluster&.stop
      cluster = ArchivedCluster.new
    end
    clean_up
    cluster.back_up(on: member)
  end

  define_method(:outcome_after_backup) do |member|
    cluster.back_up(on: member)
    cluster.archive
    live = cluster.members.map { |name, one| Upstream::State.new(dump(one.server.socket), cluster.contents(name)) }
    Upstream::Outcome.new(live, *rehearse)
  end

  # Tests share their backups. They run again in smaller groups if it is not clear which of them has caused what.
  define_method(:settle) do |batch, members|
    next if batch.empty?

    client, first, second = members
    begin_with_backup(first)
    fed = batch.lazy.map { |test| feed(test, client) }.take_while(&:itself).to_a
    next settle(batch.rotate(fed.size).drop(1), members) if fed.size < batch.size

    judge(batch, members, outcome_after_backup(second), *fed.transpose)
  end

  define_method(:judge) do |batch, members, outcome, failed, seqnos|
    unless batch.one? || outcome.attributable?(batch.map { |test| test.script.suffix })
      puts "dividing #{batch.size} tests: #{outcome.verdict('').flatten.first(6).join("\n  ")}"
      next divide(batch, seqnos, outcome.refused_after).each { |part| settle(part, members) }
    end

    batch.zip(failed) do |test, count|
      verdict, details = outcome.verdict(batch.one? ? '' : test.script.suffix)
      results.record(test.name, test.script.text, 'verdict' => verdict, 'details' => details, 'failed' => count)
    end
  end

  def divide(batch, seqnos, refused_after)
    index = refused_after && seqnos.index { |seqno| seqno > refused_after }
    index ? batch.partition { |test| test == batch[index] } : batch.each_slice(batch.size.fdiv(2).ceil)
  end

  # The members of the client and of the two backups
  combinations = %w[db1 db2].repeated_permutation(3).to_a.rotate(4 * debian)
  alone, together = tests.sort_by(&:name).partition { |test| test.script.unreplicated_ddl? }
  [*together.each_slice(22), *alone.each_slice(1)].zip(combinations.cycle) do |batch, members|
    it "has the cluster's contents or is refused: #{batch.map(&:name).join(', ')}" do
      waiting = batch.reject { |test| results.passed?(test.name) }
      refused, others = waiting.partition { |test| results.refused_before?(test.name) }
      [others, *refused.each_slice(1)].each { |part| settle(part, members) }
      expect(batch.map(&:name).reject { |name| results.passed?(name) }).to eq([])
    rescue StandardError => e
      puts e.full_message(highlight: false).lines.first(10) # RSpec shows it only at the end
      raise
    end
  end
end
