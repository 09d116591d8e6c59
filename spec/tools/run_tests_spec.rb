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

  # A command is a line, or its seconds and its line.
  def tiers(**commands)
    text = commands.flat_map { |tier, all| ["[#{tier}]", *all.map { |one| [1, *one].last(2).join(' ') }] }
    File.write("#{root}/tools/tiers.txt", "#{text.join("\n")}\n")
  end

  def version(number)
    File.write("#{root}/metadata.json", %({"version": "#{number}"}))
  end

  def commit(name)
    script 'bin/git', "echo #{name}"
  end

  def environment
    { 'PATH' => "#{root}/bin:#{ENV.fetch('PATH')}", 'GALERA_LAB_TESTS' => "#{root}/lab-a", 'GALERA_LAB' => nil,
      'RUBYOPT' => nil }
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
    commit 'aaaa'
  end

  it 'runs only the tier that is named, the longest command first, and all of it each time' do
    tiers readme: [[1, 'echo short >> calls'], ['~9', 'echo long >> calls']], ci: ['echo ci >> calls']
    2.times { expect(run('--jobs', '1')).to match([end_with("\n2 passed, 0 failed\n"), 0]) }
    run 'ci'
    expect(calls).to eq(%w[long short long short ci])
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
    expect(run).to match([/tools.tiers.txt:4: expected one of \[readme\], \[ci\], \[release\], or below it seconds/, 2])
  end

  describe 'where the lab cannot run' do
    before do
      script 'tools/check-host', 'echo loop devices'
      script 'tools/test-on', 'echo "$*" >> calls'
      tiers readme: ['lab/scenarios recovery', 'tools/test-on puppet8 spec/unit', 'echo unit tests >> calls']
    end

    it "runs the rest, the specs with the machine's Puppet, names what it skipped and why, and passes" do
      output, code = run
      expect(calls).to contain_exactly('puppet7 spec/unit', 'unit tests')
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
      tiers release: ['lab/scenarios one', 'lab/scenarios bad', 'lab/scenarios two']
      run 'release', '--jobs', '1'
      expect(calls.map { |call| call.split.first }.chunk(&:itself).map(&:first)).to eq(%w[down one bad down two down])
      expect(Dir.glob("#{root}/build/test-results/*/*/lab/*").map { |path| File.basename(path) }).to eq(%w[bad])
    end

    it 'gives commands that run side by side a lab each, after the benchmarks have ended' do
      File.mkfifo("#{root}/pipe")
      script 'bench/speed', 'echo "benchmark $GALERA_LAB" >> calls'
      script 'lab/send', 'echo "$GALERA_LAB" > pipe'
      script 'lab/receive', 'printf "lab %s\n" "$(cat pipe)" "$GALERA_LAB" >> calls'
      tiers release: [[9, 'lab/send'], [9, 'lab/receive'], [1, 'bench/speed']]
      run 'release'
      first, *others = calls.grep_v(/^down/)
      expect([first, others.sort]).to eq(['benchmark lab-a', ['lab lab-a', 'lab lab-a-2']])
      expect(calls.grep(/^down/).tally).to eq('down lab-a' => 2, 'down lab-a-2' => 2) # before and after their use
    end
  end

  describe 'the release tier' do
    before { tiers release: ['echo "ran $SEED" >> calls', 'test -e fixed'] }

    it 'continues with what has not passed, and names the commit of each result' do
      expect(run('release')).to match([/^Commands: 1 passed on aaaa, 1 FAILED on aaaa\n1 passed, 1 failed\n\z/, 1])
      FileUtils.touch("#{root}/fixed")
      commit 'bbbb'
      expect(run('release')).to match([/calls \(on aaaa\)$.*^Commands: 1 passed on aaaa, 1 passed on bbbb$/m, 0])
      expect(calls.size).to eq(1)
    end

    it 'calls a command flaky that passes on the commit where it failed, and keeps both logs' do
      run 'release'
      FileUtils.touch("#{root}/fixed")
      expect(run('release').first).to match(/^flaky .* test -e fixed: see /)
      expect(Dir.glob("#{root}/build/test-results/*/*fixed*/*log").size).to eq(2)
    end

    it 'calls no command flaky after a fix that is not committed' do
      commit 'aaaa-dirty'
      run 'release'
      FileUtils.touch("#{root}/fixed")
      expect(run('release').first).to include('Commands: 2 passed on aaaa-dirty')
    end

    it 'starts over on request with the same seed, and for the next version with another' do
      run 'release'
      commit 'bbbb'
      run 'release', '--restart', 'echo'
      version '1.1.0'
      run 'release'
      expect(calls).to match([/ran \d+/, calls.first, satisfy { |call| call != calls.first }])
    end

    it 'stops its commands and removes its labs when it is interrupted, and gives them no result' do
      File.mkfifo("#{root}/pipe")
      script 'lab/slow', 'exec 3>lock; flock 3; echo > pipe; sleep 600'
      tiers release: ['lab/slow']
      pid = spawn(environment, "#{root}/run-tests", 'release', %i[out err] => File::NULL)
      File.read("#{root}/pipe")
      Process.kill(:TERM, pid)
      expect(Process.wait2(pid).last.exitstatus).to eq(130)
      expect([system('flock', '-w', '30', "#{root}/lock", 'true'), calls]).to eq([true, ['down lab-a'] * 2])
      expect(run('release', '--list').first).to match(%r{^stopped .* lab/slow: see })
    end

    it 'has shards of about equal length, in which a benchmark counts as if both jobs ran it' do
      tiers release: [[90, 'a'], [40, 'b'], [30, 'c'], [20, 'd'], [45, 'bench/e'], ['~100', 'f']]
      shards = %w[1/2 2/2].map { |shard| run('release', '--list', '--shard', shard).first }
      expect(shards.map { |text| text.scan(/^not run .* (\S+)$/).flatten }).to eq([%w[f b c d], %w[a bench/e]])
      expect(shards.first).to include('about 2 minutes. 3 of the 4 times are measured.')
      expect(run('release', '--shard', '3/2')).to match([/invalid argument/, 2])
    end

    it 'records the times of the commands that have passed' do
      File.write("#{root}/tools/tiers.txt", "[release]\n# ~600 true\n ~600  true\n ~600  false\n")
      run 'release'
      run 'release', '--record'
      expect(File.read("#{root}/tools/tiers.txt")).to match(/\A\[release\]\n# ~600 true\n +\d+  true\n ~600  false\n\z/)
    end
  end
end
