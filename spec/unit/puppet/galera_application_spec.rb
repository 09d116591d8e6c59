# frozen_string_literal: true

require 'spec_helper'
require 'puppet/application/galera'
require 'puppet/face/galera'

RSpec.describe Puppet::Application::Galera do
  before do
    allow(Puppet::Util::Log).to receive(:newdestination)
    allow($stderr).to receive(:write)
  end

  # The options, or [exit code, error]. Puppet adds an action's options to the class, so each command gets its own.
  def parse(*words)
    own = Class.new(described_class) { define_singleton_method(:name) { 'Puppet::Application::Galera' } }
    application = own.new(Puppet::Util::CommandLine.new('puppet', ['galera', *words.map(&:to_s), '--json']))
    printed = nil
    application.define_singleton_method(:puts) { |text| printed = text }
    application.parse_options
    application.options
  rescue SystemExit => e
    [e.status, JSON.parse(printed)['error']]
  end

  def refuse(flag, values)
    match([1, { 'kind' => 'invalid-input', 'message' => include("#{flag} was given more than once, as #{values}") }])
  end

  Puppet::Face[:galera, '0.1.0'].usages.each do |action, usage|
    usage.options.each do |option|
      flag = option.optparse.first.sub('[no-]', '')[/\A[^ =]+/]

      it "takes #{action} #{flag} twice" do
        words, value = option.takes_argument? ? [[flag, 'a'], 'a'] : [[flag], true]
        expect(parse(action, *words, *words)).to eq(option.name => value)
      end
      next unless option.takes_argument?

      if option.summary.match?(/\bcommas?\b/)
        it "adds up the lists of #{action} #{flag}" do
          expect(parse(action, flag, '40', "#{flag}=40+1,a.b", flag, '40')).to eq(option.name => '40,40+1,a.b')
          expect(parse(action, flag, '40', flag, '')).to refuse(flag, '"40" and ""')
        end
      else
        it "refuses two values of #{action} #{flag}" do
          expect(parse(action, flag, 'a', "#{flag}=b")).to refuse(flag, '"a" and "b"')
        end
      end
    end

    it "takes the common flags of #{action} twice" do
      expect(parse(action, *(%w[--yes --dry-run --json --render-as json] * 2))).to eq(yes: true, dry_run: true)
    end
  end

  it 'refuses two formats' do
    expect(parse(*%w[status --render-as yaml --render-as json])).to refuse('--render-as', '"yaml" and "json"')
  end

  it 'notices a repeat that is abbreviated' do
    expect(parse(*%w[restore --until-seqno 1 --until-seq 2])).to refuse('--until-seqno', '"1" and "2"')
  end
end
