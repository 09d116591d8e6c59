# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'tmpdir'

# The real ./run-tests, in a project whose tests, lab and preparation are fakes
RSpec.describe './run-tests' do
  project = File.expand_path('../..', __dir__)
  let(:root) { File.realpath(Dir.mktmpdir) }

  after { FileUtils.rm_rf(root) }

  def script(path, text)
    FileUtils.mkdir_p(File.dirname("#{root}/#{path}"))
    File.write("#{root}/#{path}", "#!/bin/bash\n#{text}\n", perm: 0o755)
  end

  # A line is a command of one second, seconds and a command, or as the table has it.
  def tiers(**sections)
    text = sections.flat_map do |name, lines|
      ["[#{name}]", *lines.map { |one| one.to_s.match?(/\A(gate|sources|also) /) ? one : [1, *one].last(2).join(' ') }]
    end
    File.write("#{root}/tools/tiers.txt", "#{text.join("\n")}\n")
  end

  def version(number)
    File.write("#{root}/metadata.json", %({"version": "#{number}"}))
  end

  def git(*arguments)
    IO.popen(['git', '-C', root, '-c', 'user.name=a', '-c', 'user.email=a@b.test', *arguments], &:read).chomp
  end

  # Changes these files, commits all, and returns the commit's name.
  def commit(*paths)
    paths.each { |path| script(path, rand.to_s) }
    git 'add', '--all'
    git 'commit', '--quiet', '--allow-empty', '--message', 'a change'
    git 'rev-parse', '--short=8', 'HEAD'
  end

  def environment
    { 'GALERA_LAB_TESTS' => "#{root}/lab-a", 'GALERA_LAB' => nil, 'RUBYOPT' => nil }
  end

  # The output and the exit code
  def run(*arguments, **variables)
    all = environment.merge(variables.transform_keys(&:to_s))
    output, status = Open3.capture2e(all, "#{root}/run-tests", *arguments)
    [output.force_encoding(Encoding::UTF_8), status.exitstatus]
  end

  def calls
    File.readlines("#{root}/calls", chomp: true).map { |line| line.gsub("#{root}/", '') }
  end

  before do
    script 'tools/prepare-tests', 'true'
    script 'tools/check-host', 'true'
    script 'lab/lab', 'echo "$1 $GALERA_LAB" >> calls'
    script 'lab/scenarios', 'echo "$1 $GALERA_LAB" >> calls; mkdir -p "$GALERA_LAB/scenarios/$1"; [[ $1 != bad ]]'
    FileUtils.cp("#{project}/run-tests", root)
    File.symlink("#{project}/tools/lib", "#{root}/tools/lib")
    version '1.0.0'
    File.write("#{root}/.gitignore", %w[/build /calls /fixed /lab-a* /lock /pipe].join("\n"))
    git 'init', '--quiet', '--initial-branch', 'main'
    commit
  end

  it 'runs only the tier that is named, the longest command first, and all of it each time' do
    tiers readme: [[1, 'echo short >> calls'], ['~9', 'echo long >> calls']], ci: ['echo ci >> calls']
    2.times { expect(run('--jobs', '1')).to match([end_with("\n2 passed, 0 failed\n"), 0]) }
    run 'ci'
    expect(calls).to eq(%w[long short long short ci])
  end

  it "runs the README's tier in an unpacked archive" do
    FileUtils.rm_rf("#{root}/.git")
    tiers readme: ['true']
    expect(run).to match([/^Commands: 1 passed on unknown$/, 0])
  end

  it 'goes on after a failure, and shows its log at the end' do
    tiers readme: ['echo $((6 * 7)) is wrong; false', 'no/such/program', 'true']
    expect(run).to match([/== What failed in echo.*^42 is wrong$.*^1 passed, 2 failed\n\z/m, 1])
  end

  it 'runs no test if the build fails' do
    script 'tools/prepare-tests', 'echo the compiler has failed; false'
    tiers readme: ['touch calls']
    expect(run).to eq(["the compiler has failed\n", 1])
  end

  it 'selects commands by their text, each once, and refuses a text that none has' do
    tiers readme: ['echo backup doctor >> calls', 'echo proxy >> calls']
    run 'doctor', 'backup'
    expect(calls).to eq(['backup doctor'])
    expect(run('docter')).to match([/no command of the tier 'readme' contains 'docter'/, 2])
  end

  it 'names a line of the table that it cannot read' do
    File.write("#{root}/tools/tiers.txt", "# a comment\n[readme]\n\nrspec spec\n")
    expect(run).to match([/tools.tiers.txt:4: expected \[NAME\], or below it .* seconds and a command/, 2])
  end

  describe 'where the lab cannot run' do
    before do
      script 'tools/check-host', 'echo loop devices'
      tiers readme: ['lab/scenarios recovery', 'echo specs >> calls', 'echo unit tests >> calls']
    end

    it 'runs the rest, names what it skipped and why, and passes' do
      output, code = run
      expect(calls).to contain_exactly('specs', 'unit tests')
      expect(output).to include("cannot run the lab:\n  lab/scenarios recovery\nThe lab needs\n  - loop devices\n")
      expect([output.lines.last, code]).to eq(["2 passed, 0 failed, 1 skipped\n", 0])
    end

    it 'names the reasons of single examples that RSpec has skipped' do
      File.write("#{root}/a_spec.rb", "RSpec.describe('a') { it('b') {}\n it('c', skip: 'needs root') {} }")
      tiers readme: ['rspec a_spec.rb']
      expect(run).to match([/^Skipped 1 of the tests of rspec a_spec.rb .*\n  - needs root$/, 0])
    end
  end

  describe 'the labs' do
    it "uses one of its own, and leaves the user's alone" do
      tiers readme: ['lab/scenarios one', 'lab/scenarios two']
      run '--jobs', '1', GALERA_LAB: '/of/a/user'
      expect(calls).to eq(['down lab-a', 'one lab-a', 'two lab-a', 'down lab-a'])
    end

    it 'continues with the cluster that .ci/run hands over' do
      tiers readme: ['lab/scenarios one']
      run GALERA_LAB: "#{root}/lab-a"
      expect(calls).to eq(['one lab-a', 'down lab-a'])
    end

    it 'keeps the logs of a failed scenario, and removes its machines before the next one' do
      tiers any: [[3, 'lab/scenarios one'], [2, 'lab/scenarios bad'], [1, 'lab/scenarios two']]
      run 'rotation', '--jobs', '1'
      expect(calls.map { |call| call.split.first }.chunk(&:itself).map(&:first)).to eq(%w[down one bad down two down])
      expect(Dir.glob("#{root}/build/test-results/*/*/lab/*").map { |path| File.basename(path) }).to eq(%w[bad])
    end

    it 'gives commands that run side by side a lab each, after the benchmarks have ended' do
      File.mkfifo("#{root}/pipe")
      script 'bench/speed', 'echo "benchmark $GALERA_LAB" >> calls'
      script 'lab/send', 'echo "$GALERA_LAB" > pipe'
      script 'lab/receive', 'printf "lab %s\n" "$(cat pipe)" "$GALERA_LAB" >> calls'
      tiers any: [[9, 'lab/send'], [9, 'lab/receive'], [1, 'bench/speed']]
      run 'rotation'
      first, *others = calls.grep_v(/^down/)
      expect([first, others.sort]).to eq(['benchmark lab-a', ['lab lab-a', 'lab lab-a-2']])
      expect(calls.grep(/^down/).tally).to eq('down lab-a' => 2, 'down lab-a-2' => 2) # before and after their use
    end
  end

  describe 'the gate' do
    before { tiers any: ['gate 1 echo "ran $SEED" >> calls', 'gate 1 test -e fixed', 'echo rotation >> calls'] }

    it 'says how long it takes, and continues with what has not passed' do
      name = commit
      expect(run('release')).to match([/\A2 of 2 commands .* about 1 minutes.*1 passed on #{name}, 1 FAILED on /m, 1])
      expect(run('release')).to match([/\A1 of 2 commands have to run/, 1])
      expect(calls).to match([/ran \d+/])
    end

    it 'counts no result that was reached with other files, committed or not' do
      run 'release', 'echo'
      script 'anything', 'new'
      run 'release', 'echo'
      commit
      expect { run 'release', 'echo' }.not_to(change { calls })
      commit 'anything'
      expect(run('release', '--list').first).to include('Commands: 2 not run')
      expect(calls.size).to eq(2)
    end

    it 'calls a command flaky that passes with the files with which it failed, and keeps both logs' do
      run 'release'
      FileUtils.touch("#{root}/fixed")
      expect(run('release').first).to match(/^flaky .* test -e fixed: see /)
      expect(Dir.glob("#{root}/build/test-results/*/*fixed*/*log").size).to eq(2)
    end

    it 'calls no command flaky after a fix that is not committed' do
      run 'release'
      FileUtils.touch(["#{root}/fixed", "#{root}/the-fix"])
      expect(run('release').first).to include('Commands: 2 passed on')
    end

    it 'starts over on request with the same seed, and for the next version with another' do
      run 'release'
      run 'release', '--restart', 'echo'
      version '1.1.0'
      run 'release'
      expect(calls).to match([/ran \d+/, calls.first, satisfy { |call| call != calls.first }])
    end

    it 'stops its commands and removes its labs when it is interrupted, and gives them no result' do
      File.mkfifo("#{root}/pipe")
      script 'lab/slow', 'exec 3>lock; flock 3; echo > pipe; sleep 600'
      tiers any: ['gate 1 lab/slow']
      pid = spawn(environment, "#{root}/run-tests", 'release', %i[out err] => File::NULL)
      File.read("#{root}/pipe")
      Process.kill(:TERM, pid)
      expect(Process.wait2(pid).last.exitstatus).to eq(130)
      expect([system('flock', '-w', '30', "#{root}/lock", 'true'), calls]).to eq([true, ['down lab-a'] * 2])
      expect(run('release', '--list').first).to match(%r{^stopped .* lab/slow: see })
    end

    it 'records the times of passed commands in place of guesses, and of times that are far off' do
      lines = ['[any]', '# ~600 true', 'gate  ~600  true', ' ~600  false', '  600  true far', '   50  true near']
      File.write("#{root}/tools/tiers.txt", "#{lines.join("\n")}\n")
      run 'rotation'
      run 'rotation', '--record'
      expect(File.readlines("#{root}/tools/tiers.txt", chomp: true))
        .to match([*lines[0, 2], /\Agate +\d\d?  true\z/, lines[3], /\A +\d\d?  true far\z/, lines[5]])
    end
  end

  describe 'the tests of a change' do
    before do
      script 'lab/lab', 'true'
      script 'lab/scenarios', 'if [[ $1 == --files ]]; then echo one lab/ones.rb; else echo "$1" >> calls; fi'
      tiers readme: ['echo short >> calls'],
            backups: ['sources lib/{backup,restore}/', [600, 'echo backups >> calls'], 'lab/scenarios one'],
            votes: ['sources plans/vote*.plan', [60, 'echo votes >> calls'], 'gate 600 echo gate >> calls'],
            searches: ['also plans/', [120, 'echo search >> calls']]
      commit 'lib/backup/run.rb'
      git 'switch', '--quiet', '--create', 'topic'
    end

    it 'are those of its subjects, which it names beforehand with the time' do
      commit 'plans/votes.plan', 'plans/voters.plan'
      expect(run('changed').first).to match(<<~'TEXT'.then { |text| /\A#{text}/ })
        2 files have changed since \h+. Subjects: 2
          votes: plans/voters.plan and 1 more
          searches: plans/voters.plan and 1 more
        3 of 3 commands have to run. With 2 at a time, they take about 10 minutes.
      TEXT
      expect(calls).to contain_exactly('votes', 'gate', 'search')
    end

    { 'is not yet added' => ['lib/restore/deep/new ü.rb', %w[backups one]],
      'defines a scenario' => ['lab/ones.rb', %w[one]],
      'only lies beside the sources' => ['plans/old/votes.plan', %w[search]] }.each do |kind, (path, wanted)|
      it "are found for a file that #{kind}" do
        script path, 'new'
        run 'changed'
        expect(calls).to match_array(wanted)
      end
    end

    it 'are found for a file that has moved out of its subject' do
      git 'mv', 'lib/backup/run.rb', 'lib/run.rb'
      run 'changed'
      expect(calls).to contain_exactly('backups', 'one')
    end

    it "are none for a folder's README, and nothing is built then" do
      script 'tools/prepare-tests', 'false'
      commit 'lib/backup/README.md'
      expect(run('changed')).to match([/^0 of 0 commands have to run/, 0])
    end

    it 'are repeated only after a further change of their own subject' do
      commit 'plans/other.plan', 'lib/backup/run.rb'
      run 'changed'
      commit 'plans/other.plan'
      expect(run('changed')).to match([/^1 of 3 commands have to run/, 0])
      expect(calls.tally).to eq('backups' => 1, 'one' => 1, 'search' => 2)
    end

    it "begin with the gate's if the time is limited, and then with the subject that has changed most" do
      commit 'plans/votes.plan', 'plans/a.plan', 'plans/b.plan'
      expect(run('changed', '--hours', '0.21', '--jobs', '1').first).to include('--hours leaves out 1 more')
      expect(calls).to eq(%w[gate search])
    end

    it 'can be those since any commit, which must exist' do
      commit 'plans/a.plan'
      commit 'lib/backup/run.rb'
      run 'changed', '--since', 'HEAD~'
      expect(calls).to contain_exactly('backups', 'one')
      expect(run('changed', '--since', 'v9')).to match([/\Arun-tests: git diff .* bad revision 'v9'/, 2])
    end
  end

  describe 'the rotation' do
    def turn
      commit 'anything'
      run 'rotation', '--hours', '1', '--jobs', '1'
    end

    it 'gives each command its turn, and counts a run for the gate as one' do
      tiers any: ['gate 3000 echo a >> calls', [3000, 'echo b >> calls'], [3000, 'echo c >> calls']]
      run 'release'
      5.times { turn }
      expect([calls.first(3).sort, calls.drop(3)]).to eq([%w[a b c], calls.first(3)])
    end

    it 'begins with a command that has failed' do
      tiers any: ['gate 3000 echo bad >> calls; false', [3000, 'echo good >> calls']]
      run 'release'
      turn
      expect(calls).to eq(%w[bad bad])
    end

    it 'runs one subject on request' do
      tiers first: ['echo first >> calls'], second: ['echo second >> calls']
      run 'rotation', '--subject', 'second'
      expect(calls).to eq(%w[second])
      expect(run('rotation', '--subject', 'third')).to match([/no subject 'third'; there are: first, second/, 2])
    end

    it 'has shards of about equal length, in which a benchmark counts as if both jobs ran it' do
      tiers any: [[90, 'a'], [40, 'b'], [30, 'c'], [20, 'd'], [45, 'bench/e'], ['~100', 'f']]
      shards = %w[1/2 2/2].map { |shard| run('rotation', '--list', '--shard', shard).first }
      expect(shards.map { |text| text.scan(/^not run .* (\S+)$/).flatten.sort }).to eq([%w[b c d f], %w[a bench/e]])
      expect(shards).to match([/about 2 minutes/, /about 3 minutes/])
      expect(run('rotation', '--shard', '3/2')).to match([/invalid argument/, 2])
    end
  end
end
