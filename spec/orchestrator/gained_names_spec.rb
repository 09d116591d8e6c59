# frozen_string_literal: true

require_relative '../support/heirs'
require_relative '../support/heirs/gained_names'
require_relative '../support/native_library'

RSpec.describe 'The names that the plans have gained since a release' do
  root = Heirs::GainedNames::ROOT
  releases = Dir.glob('[0-9]*.txt', base: "#{root}/surface").map { |file| File.basename(file, '.txt') }.sort
  stories = {
    'galera::cluster' => Heirs.stories('0.3.0').fetch('site::eager').slice('steps'),
    'galera::host' => Heirs.stories('0.2.0').fetch('site::tuned_host').merge('cluster' => 'site::cluster')
  }
  # What keeps a member from becoming a plain follower
  stays_heir = <<~PLAN
    input state leader_not_accepting_members, leader_accepting_any_member, accepting_known_members
    action join_cluster {
      [$role, _] <- casted_role where $the_role == undef
      $the_role = $role
      if $seen { true -> recasts }
    }
  PLAN

  before :all do
    require NativeLibrary.path
    @daemon = ReusableDaemon.new
    @plain = {}
  end

  after(:all) { @daemon&.stop }

  define_method(:with_heir) do |parent, members, &block|
    Dir.mktmpdir do |site|
      Dir.mkdir("#{site}/plans")
      File.write("#{site}/plans/heir.plan", "plan site::heir inherits #{parent} {\n#{members}\n}\n")
      File.write("#{site}/plans/cluster.plan", 'plan site::cluster inherits galera::cluster { type Own = Site::Heir }')
      block.call('galera' => root, 'site' => site)
    end
  end

  # [what each step changed, the heir's process at the end]
  define_method(:play) do |parent, members|
    with_heir(parent, "#{stays_heir if parent == 'galera::host'}#{members}") do |modules|
      Heirs::Play.new('site::heir', stories[parent], @daemon, modules).then { |story| [story.call, story.process] }
    end
  end

  stories.each_key do |parent|
    releases.product([true, false]).each do |version, public|
      it "change nothing in #{parent} when an heir of #{version} has them all, #{public ? 'public' : 'private'}" do
        expected, plain = @plain[parent] ||= play(parent, '')
        gained = Heirs::GainedNames.new(version, parent, plain)
        played, process = play(parent, gained.declarations(public: public))
        expect(played).to eq(expected)
        { 'variables' => gained.variables, 'queues' => gained.queues }.each do |kind, names|
          expect(names).not_to be_empty unless version == releases.last
          twice = process[kind].keys.grep(/::/).map { |name| name.split('::').last }
          expect(names - twice).to eq([])
        end
      end
    end

    # A hash has one key of each name, so new fields of offered records begin with galera_.
    it "leave an heir of #{parent} the fields that it could add to records in 0.3.0" do
      words = Dir["#{root}/plans/**/*.plan"].flat_map { |file| File.read(file).scan(/\b[a-z]\w*(?=\]? +=> [A-Z])/) }
      records = YAML.safe_load(File.read("#{Heirs::FOLDER}/0.3.0/records.yaml")).fetch(parent).map do |record, taken|
        fields = (words.uniq.grep_v(/\Agalera_/) - taken).map { |name| "'#{name}' => Optional[Float]" }
        "extend #{record} with Struct[{ #{fields.join(', ')} }]"
      end
      bundle = with_heir(parent, records.join("\n")) { |modules| PuppetX::Plan::Bundler.bundle('site::heir', modules) }
      expect(JSON.parse(PlanEngine.check(JSON.generate(bundle))).map { |found| found['message'] }).to eq([])
    end
  end

  %w[cluster host leader follower arbitrator].each do |name|
    it "include no state of galera::#{name}, and nothing that an heir would override" do
      planctl = File.join(File.dirname(Daemon::PROGRAM), 'planctl')
      lines = IO.popen([planctl, 'names', 'plans', 'types', '--plan', "galera::#{name}"], chdir: root, &:readlines)
      kinds = Heirs::GainedNames::KINDS
      open = lines.grep_v(/\tfinal$/).map(&:split).map { |kind, one| [kinds.fetch(kind, kind), one] }
      expect(open).not_to be_empty
      known = %w[0.1.0 0.2.0].flat_map { |version| Heirs::GainedNames.released(version, "galera::#{name}") }
      expect(open - known).to eq([])
    end
  end
end
