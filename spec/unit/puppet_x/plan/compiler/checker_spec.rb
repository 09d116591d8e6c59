# frozen_string_literal: true

require 'open3'
require_relative '../../../../support/plan_helper'
require 'puppet_x/plan/compiler/checker'

# planctl is a script here that does what the spec wants.
RSpec.describe PuppetX::Plan::Checker do
  include_context 'with Puppet'

  around do |example|
    Dir.mktmpdir('checker') do |directory|
      @folder = directory
      example.run
    end
  end

  let(:bundle) do
    { 'plan' => 'a::one', 'digest' => 'd1', 'files' => [{ 'path' => 'a/plans/one.plan', 'text' => 'plan' }] }
  end
  let(:warnings) { [] }

  before do
    described_class.forget
    allow(Puppet).to receive(:warning) { |text| warnings << text }
    allow(Puppet::Util).to receive(:which).and_call_original
    allow(Puppet::Util).to receive(:which).with('planctl').and_return(nil)
  end

  def planctl(script, folder = @folder)
    file = File.join(folder, 'planctl')
    File.write(file, %(#!/bin/sh\nif [ "$1" = --version ]; then echo planctl 1.0; exit; fi\n#{script}\n))
    File.chmod(0o755, file)
    file
  end

  def check
    described_class.check(bundle, @folder)
  end

  shared_examples 'a check' do
    it 'gives the bundle to planctl and is content with 0' do
      planctl(%(echo "$1 $2" > #{@folder}/arguments; cat "$3" > #{@folder}/input))
      check
      expect(File.read(File.join(@folder, 'arguments'))).to eq("check --bundle\n")
      expect(JSON.parse(File.read(File.join(@folder, 'input')))).to eq(bundle.merge('resource_types' => []))
      expect(warnings).to be_empty
    end

    it 'passes warnings on' do
      planctl('echo "one.plan:1:2: never emptied"')
      check
      expect(warnings).to eq(["the plan a::one:\none.plan:1:2: never emptied"])
    end

    it 'raises the text of planctl for a plan with errors, asked once' do
      planctl(%(echo x >> #{@folder}/asked; echo 'a/plans/one.plan:3:7: „}" expected' >&2; echo '      ^' >&2; exit 1))
      text = %(the plan a::one has errors:\na/plans/one.plan:3:7: „}" expected\n      ^)
      2.times { expect { check }.to raise_error(described_class::Refused, text) }
      expect(File.read(File.join(@folder, 'asked'))).to eq("x\n")
    end

    it 'refuses a plan whose check breaks off, and checks it again the next time' do
      planctl('echo there is no memory; exit 70')
      expect { check }.to raise_error(described_class::Refused, /a::one could not be checked.* 70: there is no memory/)
      planctl('')
      expect { check }.not_to raise_error
    end

    it 'says once that nothing was checked where no planctl runs, and checks as soon as one does' do
      File.write(planctl(''), "\x7FELF of another processor")
      2.times { check }
      expect(warnings).to match([/a::one was not checked, because planctl cannot be run on this host .*#{@folder}/])
      planctl('exit 1')
      expect { check }.to raise_error(described_class::Refused)
    end

    it "takes the PATH's planctl when the module's does not run" do
      Dir.mktmpdir do |path|
        allow(Puppet::Util).to receive(:which).with('planctl').and_return(planctl('echo mistake; exit 1', path))
        File.write(planctl(''), "\x7FELF of another processor")
        expect { check }.to raise_error(described_class::Refused, /mistake/)
      end
    end
  end

  context "with the agent's Ruby" do
    it_behaves_like 'a check'
  end

  # Of the options, Puppet Server heeds :combine and :failonfail only. What cannot be executed raises an exception.
  context 'inside Puppet Server' do
    before do
      Puppet::Util::ExecutionStub.set do |command, _options, *streams|
        streams.each(&:close)
        output, status = Open3.capture2e(*command, stdin_data: '')
        Puppet::Util::Execution::ProcessOutput.new(output, status.exitstatus)
      end
    end

    after { Puppet::Util::ExecutionStub.reset }

    it_behaves_like 'a check'
  end

  it 'gives the resource types of the modules, with the text of those that the plan names' do
    types = File.join(@folder, 'shop/lib/puppet/type')
    FileUtils.mkdir_p(types)
    File.write(File.join(types, 'till.rb'), 'newparam(:name)')
    File.write(File.join(types, 'other.rb'), 'newparam(:x)')
    planctl(%(cat "$3" > #{@folder}/input))
    bundle['files'].first['text'] = "Till.new { title => 'x' }"
    described_class.check(bundle, @folder, 'shop' => File.join(@folder, 'shop'))
    expect(JSON.parse(File.read(File.join(@folder, 'input')))['resource_types'])
      .to eq([{ 'path' => 'shop/lib/puppet/type/other.rb', 'text' => '' },
              { 'path' => 'shop/lib/puppet/type/till.rb', 'text' => 'newparam(:name)' }])
  end

  it 'gives the main manifest of a module whose name the plan uses as a resource type' do
    modules = %w[concat other].to_h { |name| [name, File.join(@folder, name)] }
    modules.each do |name, root|
      FileUtils.mkdir_p("#{root}/manifests")
      File.write("#{root}/manifests/init.pp", "define #{name} {}")
    end
    planctl(%(cat "$3" > #{@folder}/input))
    bundle['files'].first['text'] = "Concat.new { title => 'x' }"
    described_class.check(bundle, @folder, modules)
    expect(JSON.parse(File.read(File.join(@folder, 'input')))['resource_types'])
      .to eq([{ 'path' => 'concat/manifests/init.pp', 'text' => 'define concat {}' }])
  end

  it 'refuses a plan that cannot be handed to planctl' do
    planctl('')
    allow(Tempfile).to receive(:create).and_raise(Errno::ENOSPC)
    expect { check }.to raise_error(described_class::Refused, /a::one could not be checked: No space left/)
  end
end
