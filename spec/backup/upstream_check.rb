# frozen_string_literal: true

# Run by tools/test-backup: the SQL of MariaDB's own tests on a real cluster, then a backup, its verification, and a
# rehearsal. mariadb-dump judges both the restore and the product's comparison.
# Results are kept in build/upstream, and a run continues with the tests that have not passed with this code.
require_relative '../support/archived_cluster'
require 'puppet_x/galera/backup/rehearsal'
require 'puppet_x/galera/backup/verification'
require_relative 'differential/dump'
require_relative 'upstream/results'
require_relative 'upstream/test_file'

RSpec.describe "a restore after one of MariaDB's tests" do
  backup = ArchivedCluster::BACKUP
  quiet = ArchivedCluster::QUIET
  state = Struct.new(:dump, :contents)
  debian = File.read('/etc/debian_version').to_i
  folder = "build/upstream/debian#{debian}"
  tests = Upstream::TestFile.select(Dir.glob("#{folder}/package/usr/share/*/*-test").fetch(0), 100, debian % 2)
  results = Upstream::Results.new(folder, tests.map(&:name))
  cluster = nil

  before(:context) do
    system('cp -a /var/lib/mysql /tmp && mount -t tmpfs -o mode=755 tmpfs /var/lib && mv /tmp/mysql /var/lib',
           exception: true)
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

  # Returns how many statements have failed.
  define_method(:feed) do |script, member|
    _, errors, = Open3.capture3('timeout', '300', 'mariadb', '--no-defaults', '--skip-ssl', '--force', '--binary-mode',
                                "--socket=#{cluster.members[member].server.socket}", '--default-character-set=utf8mb4',
                                stdin_data: script, binmode: true)
    errors.scan(/^ERROR \d+/).size
  end

  # Returns the restored state, if there is one, and the problem.
  define_method(:rehearse) do
    restored = nil
    allow(backup::Contents).to receive(:new).and_wrap_original do |original, session, progress|
      original.call(session, progress).tap do |contents|
        restored ||= state.new(dump(session.query('SELECT     unless verdict == 'equal'
      cluster&.stop
      cluster = nil
    end
  end

  # Tests share their backups as long as all is equal. Any other verdict is that of one test alone.
  define_method(:settle) do |batch, members|
    verdict, details, failed = run_together(batch, members)
    next divide(batch, details.join).each { |part| settle(part, members) } unless verdict == 'equal' || batch.one?

    batch.zip(failed) do |test, count|
      results.record(test.name, test.script.text, 'verdict' => verdict, 'details' => details.first(8), 'failed' => count)
    end
  end

  def divide(batch, details)
    named, others = batch.partition { |test| details.include?(test.script.suffix) }
    named.any? ? [*named.each_slice(1), others].reject(&:empty?) : batch.each_slice(batch.size.fdiv(2).ceil)
  end

  # The client and the two backups take all combinations of members.
  tests.each_slice(10).zip(%w[db1 db2].repeated_permutation(3).cycle) do |batch, members|
    it "has the cluster's contents or is refused: #{batch.map(&:name).join(', ')}" do
      waiting = batch.reject { |test| results.passed?(test.name) }
      settle(waiting, members) if waiting.any?
      expect(batch.map(&:name).reject { |name| results.passed?(name) }).to eq([])
    end
  end
end
