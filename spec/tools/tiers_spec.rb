# frozen_string_literal: true

require 'fileutils'
require 'tmpdir'
require_relative '../../tools/lib/tiers/command'
require_relative '../../tools/lib/tiers/coverage'
require_relative '../../tools/lib/tiers/log'
require_relative '../../tools/lib/tiers/subject_check'
require_relative '../../tools/lib/tiers/table'

RSpec.describe Tiers do
  around { |example| Dir.mktmpdir { |folder| Dir.chdir(folder) { example.run } } }

  def write(path, text = '', perm: 0o644)
    FileUtils.mkdir_p(File.dirname(path))
    File.write(path, text, perm: perm)
  end

  describe Tiers::Command do
    it 'fails when it hangs' do
      expect(described_class.new('sleep 600', 0, limit: 0.1).run({}, 'log')).to be false
      expect(File.read('log')).to include('has not ended within')
    end

    it 'ends the processes that it leaves behind' do
      expect(described_class.new('exec 3>lock; flock 3; trap "" TERM; sleep 600 &', 0).run({}, 'log')).to be true
      expect(system('flock -w 30 lock true')).to be true
    end

    it 'keeps the results for a tag and for its negation apart' do
      expect(%w[long ~long].map { |tag| described_class.new("rspec --tag #{tag}", 0).folder }.uniq.size).to eq(2)
    end
  end

  describe Tiers::Log do
    def counts(text)
      write('log', text)
      log = described_class.new('log')
      [log.passed, log.failed, log.skipped, log.reasons_for_skips]
    end

    it 'counts the examples of RSpec once, although tools/test-on repeats their number' do
      expect(counts("9 examples, 1 failure, 2 pending\nPuppet 8.10.0, Ruby 3.3.8: 9 examples, 1 failure, 2 pending\n"))
        .to eq([6, 1, 2, []])
    end

    it 'counts the cases of GoogleTest below ctest, which prints a failed program twice' do
      expect(counts(<<~TEXT)).to eq([47, 1, 1, ['needs the right to mount file systems']])
        Test project build/release
        31: native/tests/orchestrator/sqlite_test.cc:133: Skipped
        31: needs the right to mount file systems
        31: [  PASSED  ] 40 tests.
        31: [  SKIPPED ] 1 test.
        4: [  FAILED  ] Regex.Matches (0 ms)
        4: [  PASSED  ] 7 tests.
        2/2 Test  #4: types.1 ..........................***Failed    0.02 sec
        [  FAILED  ] Regex.Matches (0 ms)
        [  PASSED  ] 7 tests.
      TEXT
    end

    it 'shows the first failure of a long log, and its end' do
      write('log', "#{"a\n" * 99}7: a_test.cc:1: Failure\n#{"b\xff\n" * 99}the end\n")
      expect(described_class.new('log').excerpt).to start_with('7: a_test.cc:1: Failure').and end_with("the end\n")
    end
  end

  describe Tiers::SubjectCheck do
    def problems(table, files)
      write('table', table)
      described_class.new(Tiers::Table.new('table'), files).problems
    end

    it "finds a file of the product that is among no subject's sources, although a search runs for it" do
      table = "[votes]\nsources plans/votes.plan\n1 a\n[searches]\nalso plans/\n1 b\n"
      expect(problems(table, %w[plans/votes.plan plans/new.plan plans/README.md docs/new.md]))
        .to eq(['plans/new.plan is among the sources of no subject'])
    end

    it 'finds a pattern whose file is gone, and a subject that nothing selects' do
      expect(problems("[votes]\nsources plans/{votes,gone}.plan\n1 a\n[lost]\n1 b\n", %w[plans/votes.plan]))
        .to match([%r{votes names plans/gone.plan, which matches no file}, /lost needs both sources and commands/])
    end

    it 'fails when the gate takes more than four hours with two jobs' do
      table = "[all]\nsources a\ngate 14400 a\ngate 14000 b\n99999 c\n"
      expect(problems(table, %w[a])).to be_empty
      expect(problems("#{table}gate 401 d\n", %w[a])).to match([/the gate takes 241 minutes, and may take 240/])
    end
  end

  describe Tiers::Coverage do
    let(:lines) do
      ['rspec spec/unit', 'tools/test-backup fence', 'lab/scenarios first second', 'ctest --preset release -L quick',
       'ctest --preset release -L slow', 'tools/test-standby --tag ~quick']
    end
    let(:scenarios) { %w[first second] }
    # A fake of ctest, with a label for each test
    let(:ctest) { { 'quick' => ["#{Dir.pwd}/tools/test-standby", '--tag', 'quick'], 'slow' => ['test_search'] } }

    before do
      %w[spec/unit/a_spec.rb spec/backup/fence_check.rb native/tests/standby/store_spec.rb
         native/tests/base/a_test.cc].each { |path| write(path) }
      write('native/tests/base/CMakeLists.txt', 'plan_test(base SOURCES a_test.cc)')
      %w[tools/test-backup tools/test-standby].each { |path| write(path, perm: 0o755) }
    end

    def problems
      described_class.new(lines, scenarios) { |options| options.empty? ? ctest : ctest.slice(*options) }.problems
    end

    it 'accepts tiers that run each test once, and repeats under other conditions' do
      lines.push('tools/test-backup fence debian13', 'ctest --preset dev -L quick', 'GALERA_SEEDS=1-9 rspec spec/unit')
      expect(problems).to be_empty
    end

    it 'finds each kind of test that is in no tier' do
      %w[spec/new/a_spec.rb spec/unit/server_check.rb lab/spec/a_spec.rb native/tests/base/b_test.cc]
        .each { |path| write(path) }
      write('tools/test-new', perm: 0o755)
      scenarios << 'third'
      ctest['unlabelled'] = []
      expect(problems).to match_array(
        ['spec/new/a_spec.rb', 'spec/unit/server_check.rb', 'lab/spec/a_spec.rb', 'tools/test-new', 'scenario third',
         'ctest unlabelled'].map { |test| "#{test} is in no tier" } +
          ['native/tests/base/b_test.cc is not in the CMakeLists.txt beside it']
      )
    end

    it "expands a pattern of files as the command's shell does" do
      write('spec/unit/z_spec.rb')
      lines[0] = 'rspec spec/unit/[a-m]*_spec.rb'
      expect(problems).to eq(['spec/unit/z_spec.rb is in no tier'])
    end

    it 'finds a test that two commands run' do
      lines << 'lab/scenarios second'
      expect(problems).to eq(['scenario second runs more than once: lab/scenarios first second; lab/scenarios second'])
    end

    it 'finds a file whose other examples run nowhere' do
      lines[1] += ' --example opens'
      lines[-1] = 'tools/test-standby --tag long'
      expect(problems).to contain_exactly(/fence_check.rb runs only in part/, /store_spec.rb runs more than once/)
    end

    it 'finds a command whose test is gone' do
      scenarios.pop
      expect(problems).to eq(['scenario second does not exist, but this runs it: lab/scenarios first second'])
    end
  end
end
