# frozen_string_literal: true

require 'open3'
require 'puppet_x/plan/shared/table'
require_relative '../support/daemon'

# A member's name with control and bidirectional characters, in what the real programs print.
RSpec.describe 'text from members' do
  name = "a\e[2J\nb\u009Bc\u202Ed\u2066e\u200Ff\u061Cg\u2028 ä€😀"
  shown = 'a?[2J?b?c?d?e?f?g? ä€😀'
  plan = <<~'PLAN'
    plan desk::counter inherits orchestrator[Desk::Member] {
      public input String refused { operator => true }
      public input String names { operator => true }
      String $name = ''

      action refuse {
        $one <- refused
        fail("not ${one}")
      }

      action keep {
        $one <- names
        $name = $one
        notice("kept ${one}")
      }
    }
  PLAN

  before :all do
    files = { 'desk/plans/counter.plan' => plan,
              'desk/plans/member.plan' => "plan desk::member {\n  public String $cluster\n}\n" }
    @daemon = Daemon.new(title: 'desk', plan: 'desk::counter', files: files).start
  end

  after(:all) { @daemon.stop }

  define_method(:send_name) do |input|
    planctl = File.join(File.dirname(Daemon::PROGRAM), 'planctl')
    Open3.capture2e(planctl, 'orchestrator', '--socket', @daemon.control, 'send', 'desk', input, JSON.generate(name))
         .first.force_encoding(Encoding::UTF_8)
  end

  def logged(pattern)
    @daemon.await(pattern).string.dup.force_encoding(Encoding::UTF_8)
  end

  it 'is replaced in Ruby, whatever its encoding' do
    texts = [name, name.b, "x\x9By\xC0\x9B"].map { |text| PuppetX::Plan::Table.printable(text) }
    expect(texts).to eq([shown, shown, 'x?y??'])
  end

  it "is replaced in planctl's refusals" do
    expect(send_name('refused')).to include("not #{shown}")
  end

  it "is replaced in planctl's tables, and escaped in the plan's log" do
    expect(send_name('names')).to include('b?c?d?e?f?g? ä€😀')
    expect(logged(/kept a/)).to include('a\u{1B}[2J\nb\u{9B}c\u{202E}d\u{2066}e\u{200F}f\u{61C}g\u{2028} ä€😀')
  end
end
