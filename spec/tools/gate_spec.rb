# frozen_string_literal: true

require 'stringio'
require 'tmpdir'
require_relative '../../tools/lib/gate'

RSpec.describe Gate do
  let(:folder) { Dir.mktmpdir }
  let(:out) { StringIO.new }

  after { FileUtils.rm_rf(folder) }

  def script(text, minutes = 0)
    TestCommand.new(['env', '-C', folder, 'sh', '-c', text], minutes)
  end

  def passes?(commit = 'a', seconds: 600, **commands)
    all = { benchmarks: [], required: [], others: [] }.merge(commands)
    gate = described_class.new(all, folder: "#{folder}/results", commit: commit, out: out)
    gate.run([{}], deadline: Time.now + seconds)
    gate.report
  end

  it 'shows the figures of the benchmarks, and leaves out other commands that do not fit' do
    expect(passes?(benchmarks: [script('echo $((6 * 7)) ms')], others: [script('false', 11), script('true')]))
      .to be true
    expect(out.string).to include("42 ms\n", '1 of the 2 other commands', "2 passed, 0 failed\n")
  end

  it 'gives no command a second attempt' do
    expect(passes?(others: [script('test -e tried || ! touch tried')])).to be false
  end

  it 'ends at its limit, and is not passed while a required command is missing' do
    expect(passes?(seconds: 0.2, required: [script('sleep 600')])).to be false
    expect(out.string).to end_with("0 passed, 0 failed, 1 not run\n")
  end

  it 'names the log of a command that it has stopped, which may show failures already' do
    passes?(seconds: 1, required: [script('sleep 600'), script('true')])
    expect(out.string).to match(/^unfinished .*sleep 600: see \S+sleep-600\nnot run .*true$/)
  end

  it 'takes no result from another commit, and begins with the commands that were left out there' do
    passes?('a', others: [script('echo 1 >> order'), script('echo 2 >> order', 11)])
    passes?('b', others: [script('echo 1 >> order'), script('echo 2 >> order')])
    expect(File.read("#{folder}/order").split).to eq(%w[1 2 1])
  end

  it 'takes its seeds from the commit, and has time left for other commands' do
    commands = Dir.chdir(File.expand_path('../..', __dir__)) { described_class.commands('0000ff12') }
    expect(commands[:required].join("\n")).to include('--pairs --seed 255 ', 'GALERA_SEEDS=255-')
    minutes = commands.transform_values { |list| list.sum(&:minutes) }
    expect(minutes[:benchmarks] + (minutes[:required] / 2)).to be <= Gate::MINUTES - 15
  end
end
