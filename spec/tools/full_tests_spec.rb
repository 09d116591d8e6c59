# frozen_string_literal: true

require 'open3'
require 'stringio'
require 'tmpdir'
require_relative '../../tools/lib/full_tests'

RSpec.describe FullTests do
  let(:folder) { Dir.mktmpdir }
  let(:out) { StringIO.new }
  let(:commands) { [['sh', '-c', "echo ran >> #{folder}/count"], ['test', '-e', "#{folder}/fixed"]] }

  after { FileUtils.rm_rf(folder) }

  def tests(commit = 'a')
    described_class.new(commands, folder: "#{folder}/results", commit: commit, out: out)
  end

  it 'lists what has not passed, continues with that alone, and starts over on request' do
    expect(tests.tap(&:run).report).to be false
    expect(out.string).to match(/^not passed yet: test -e \S+ \(see \S+\.log\)\n1 passed, 1 failed\n\z/)

    FileUtils.touch("#{folder}/fixed")
    expect(tests('b').tap(&:run).report).to be true
    expect([File.read("#{folder}/count"), out.string]).to match(["ran\n", /^1 passed on an earlier commit/])

    expect(tests.tap(&:forget).report).to be false
  end

  it 'runs commands side by side, each in an environment of its own' do
    File.mkfifo(pipe = "#{folder}/pipe")
    scripts = ["echo $LAB > #{pipe}", "test $(cat #{pipe})$LAB = ab", 'echo $LAB']
    commands.replace(scripts.map { |script| ['timeout', '60', 'sh', '-c', script] })
    expect(tests.tap { |all| all.run([{ 'LAB' => 'a' }, { 'LAB' => 'b' }]) }.report).to be true
    expect(File.read("#{folder}/results/timeout-60-sh-c-echo-LAB.log")).to match(/\A[ab]\n\z/)
  end

  it 'runs a part of the commands' do
    expect(tests.tap { |all| all.run(only: commands.drop(1)) }.remaining).to eq(commands)
    expect(tests.tap { |all| all.run(only: commands.take(1)) }.remaining).to eq(commands.drop(1))
  end

  describe './run-tests full --list' do
    # The number of commands, or the error
    def listed(*texts)
      out, errors, = Open3.capture3(File.expand_path('../../run-tests', __dir__), 'full', '--list', *texts)
      errors.empty? ? out.lines.last.scan(/\d+/).sum(&:to_i) : errors
    end

    it 'has a command for every check of the project, and all scenarios' do
      expect(listed).to be > 200
    end

    it 'selects commands by their text, each once, and refuses a text that none has' do
      expect(listed('doctor', 'backup doctor')).to eq(2)
      expect(listed('doctor', 'docter')).to include("no command contains 'docter'")
    end
  end
end
