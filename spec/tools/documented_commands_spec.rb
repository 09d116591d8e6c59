# frozen_string_literal: true

require 'open3'
require 'puppet'
require 'puppet/face'
require 'shellwords'
require_relative '../../tools/lib/releases'

# Every command that the documentation names is there, and knows the options that it is given. What stands in console
# blocks of README.md and docs/how-to.md is typed on real machines besides: `lab/scenarios how-to`; the
# examples of docs/plan-language.md are tests of planctl. The product also knows the commands and options in the user
# docs of the last release.
RSpec.describe 'commands in the documentation' do
  root = File.expand_path('../..', __dir__)
  pages = Dir.glob('{README,CONTRIBUTING,SECURITY}.md', base: root) + Dir.glob('docs/**/*.{md,1,8}', base: root) +
          Dir.glob('{lab,bench,examples}/README.md', base: root) + Dir.glob('native/*/README.md', base: root)
  # In a block of code, or between backticks; what stands behind a gap or a # is about it.
  commands_in = lambda do |page, source = root|
    text = File.read(File.join(source, page)).gsub('\-', '-').gsub(/^```\w*\n(.*?)^```$/m) do
      Regexp.last_match(1).gsub(/^(?=.)/, '    ')
    end
    found = text.scan(/^(?: {4}(?:\S+[#$] )?|\.B )(.+)$/).flatten + text.scan(/`([^`]+)`/m).flatten
    found.map { |command| command.tr("\n", ' ').delete_prefix('sudo ').split(/ #| {2,}/).first.to_s.strip }
         .map { |command| [command, source == root ? page : "#{page} of #{Releases.last}"] }
  end
  commands = pages.flat_map(&commands_in)
  released = Releases.source(Releases.last)
  promised = commands + Dir.glob('{README.md,docs/*.md,docs/man/*,examples/README.md}', base: released)
                           .flat_map { |page| commands_in.call(page, released) }
  named = ->(pattern, among = commands) { among.select { |command, _| command.match?(pattern) }.uniq(&:first) }
  options = ->(command) { command.scan(/(?<=[\s\[])--[a-z][a-z-]*/) }

  # The sources of a program: its own, and for those of the lab and the benches what they share.
  sources = lambda do |program|
    shared = program.match?(%r{\A(lab|bench)/}) ? Dir.glob('{lab,bench}/lib/**/*.rb', base: root) : []
    shared << 'tools/lib/tiers/cli.rb' if program == 'run-tests'
    shared << 'tools/lib/try_plans/cli.rb' if program == 'tools/try-plans'
    [program, *shared].map { |file| File.read(File.join(root, file)) }.join
  end

  named.call(%r{\A(\./run-tests|(tools|lab|bench)/[a-z-]+)( |\z)}).each do |command, page|
    it "#{page}: #{command}" do
      program = command.split.first.delete_prefix('./')
      next if File.directory?(File.join(root, program))

      expect(File).to be_executable(File.join(root, program))
      known = sources.call(program)
      expect(options.call(command).reject { |option| known.include?(option) }).to be_empty
    end
  end

  named.call(/\Apuppet (galera|plan_process) [a-z]/, promised).each do |command, page|
    it "#{page}: #{command}" do
      _, face, action = command.split
      action = Puppet::Face[face.to_sym, :current].get_action(action.to_sym)
      expect(action).not_to be_nil
      own = options.call(command) - (face == 'galera' ? PuppetX::Galera::Cli::Usage::COMMON_FLAGS : %w[--render-as])
      expect(own).to all(satisfy { |option| action.option?(option.delete_prefix('--').tr('-', '_')) })
    end
  end

  describe 'of the native programs' do
    planctl = File.join(ENV.fetch('PLAN_PROGRAMS', File.join(root, 'build/release/bin')), 'planctl')
    before { skip 'planctl is not built: tools/build-release' unless File.executable?(planctl) }

    named.call(/\A(plan-orchestrator|galera-watch) [a-z-]/, promised).each do |command, page|
      it "#{page}: #{command}" do
        program, *words = command.split
        subcommand = words.first(1).grep(/\A[a-z-]+\z/).grep_v(/\A-/)
        help, status = Open3.capture2e(File.join(File.dirname(planctl), program), *subcommand, '--help')
        expect(status).to be_success, help
        expect([*subcommand, *options.call(command)].reject { |word| help.include?(word) }).to be_empty
      end
    end

    named.call(/\Aplanctl [a-z]/, promised).each do |command, page|
      it "#{page}: #{command}" do
        words = Shellwords.split(command).drop(1)
        subcommand = words.take_while { |word| word.match?(/\A[a-z-]+\z/) }.first(words.first == 'orchestrator' ? 2 : 1)
        help, status = Open3.capture2e(planctl, *subcommand, '--help')
        expect(status).to be_success
        expect(options.call(command).reject { |option| help.include?(option) }).to be_empty
      end
    end

    named.call(%r{\Aplanctl (run|eval|graph|check) .*(examples/|plans types|\[)}).each do |command, page|
      it "#{page}: runs #{command}" do
        Dir.mktmpdir do |directory|
          %w[examples plans types].each { |part| File.symlink(File.join(root, part), File.join(directory, part)) }
          said, status = Open3.capture2e({ 'PATH' => "#{File.dirname(planctl)}:#{ENV.fetch('PATH')}" },
                                         'bash', '-c', command.gsub('NAME', 'galera::host'), chdir: directory)
          expect(status).to be_success, said
        end
      end
    end
  end
end
