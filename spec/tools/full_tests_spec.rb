# frozen_string_literal: true

require 'open3'
require 'stringio'
require 'tmpdir'
require_relative '../../tools/lib/full_tests'

RSpec.describe FullTests do
  let(:folder) { Dir.mktmpdir }
  let(:out) { StringIO.new }
  let(:commands) { [script('echo ran >> count'), script('test -e fixed')] }

  after { FileUtils.rm_rf(folder) }

  def script(text, limit: 60)
    TestCommand.new(['env', '-C', folder, 'sh', '-c', text], 1, limit: limit)
  end

  def tests(commit = 'a')
    described_class.new(commands, folder: "#{folder}/results", commit: commit, out: out)
  end

  it 'continues with what has not passed, names the commit of each result, and starts over on request' do
    expect(tests.tap(&:run).report).to be false
    expect(out.string).to match(/^FAILED .*fixed \(\d+ s, a\): see \S+\n1 passed on a\n1 passed, 1 failed\n\z/)

    FileUtils.touch("#{folder}/fixed")
    expect(tests('b').tap(&:run).report).to be true
    expect(File.read("#{folder}/count")).to eq("ran\n")
    expect(out.string).to include("1 passed on a, which is not the current commit\n1 passed on b\n")

    expect(tests.tap(&:forget).report).to be false
    expect(out.string).to end_with("0 passed, 0 failed, 2 not run\n")
  end

  it 'cleans up after a failure, tries again, and reports that as flaky' do
    tests.run { FileUtils.touch("#{folder}/fixed") }
    expect([tests.report, out.string]).to match([true, /^flaky .*fixed.*^1 flaky on a$/m])
    expect(Dir.glob("#{folder}/results/*fixed/*.log").size).to eq(2)
  end

  it 'fails a command that hangs or does not exist, and goes on' do
    commands.replace([script('sleep 600', limit: 0.1), TestCommand.new(%w[no/such/program], 1), script('true')])
    expect(tests.tap(&:run).remaining).to eq(commands.take(2))
    expect(File.read(Dir.glob("#{folder}/results/*600/1.log").first)).to include('not ended within')
  end

  it 'ends the processes that a command leaves behind' do
    commands.replace([script('exec 3>lock; flock 3; trap "" TERM; sleep 600 &'), script('flock -w 30 lock true')])
    expect(tests.tap(&:run).report).to be true
  end

  it 'runs commands side by side, each in an environment of its own' do
    File.mkfifo("#{folder}/pipe")
    commands.replace([script('echo $LAB > pipe'), script('echo $(cat pipe)$LAB > both')])
    tests.run([{ 'LAB' => 'a' }, { 'LAB' => 'b' }])
    expect(File.read("#{folder}/both")).to match(/\A(ab|ba)$/)
  end

  it 'keeps the results for a tag and for its negation apart' do
    commands.replace([script('test long = long'), script('test long = ~long')])
    expect(tests.tap(&:run).remaining).to eq(commands.drop(1))
  end

  it 'makes shards of about equal length' do
    all = [1, 2, 9, 4, 3].map { |minutes| TestCommand.new([], minutes) }
    expect(TestCommand.shards(all, 2).map { |shard| shard.map(&:minutes) }).to eq([[9, 1], [4, 3, 2]])
  end

  describe './run-tests full --list' do
    # The number of commands, or the error
    def listed(*texts)
      out, errors, = Open3.capture3(File.expand_path('../../run-tests', __dir__), 'full', '--list', *texts)
      errors.empty? ? out.lines.last.scan(/\d+/).sum(&:to_i) : errors
    end

    it 'has a command for every check of the project, and all scenarios' do
      expect(listed('--shard', '1/2') + listed('--shard', '2/2')).to eq(listed).and be > 200
      expect(listed('--shard', '3/2')).to include('invalid argument')
    end

    it 'selects commands by their text, each once, and refuses a text that none has' do
      expect(listed('doctor', 'backup doctor')).to eq(2)
      expect(listed('doctor', 'docter')).to include("no command contains 'docter'")
    end
  end
end
