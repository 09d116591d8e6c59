# frozen_string_literal: true

require 'puppet'

# Links and printed addresses lead somewhere, manifests are valid, each page is in one index, and the README has the
# measured figures.
RSpec.describe 'the documentation' do
  root = File.expand_path('../..', __dir__)
  pages = Dir.glob(%w[*.md docs/**/*.md {lab,bench,examples,editors}/README.md native/*/README.md
                      examples/modules/*/README.md], base: root) - %w[REFERENCE.md]
  text = ->(page) { File.read(File.join(root, page)) }
  prose = ->(page) { text.call(page).gsub(/^( *)```.*?^\1```$/m, '') }
  # As GitHub names them; a heading that comes again gets a number.
  anchors = lambda do |page|
    headings = prose.call(page).scan(/^#+ +(.+)$/).flatten
    headings.map { |heading| heading.downcase.gsub(/[^\p{Word}\- ]/, '').tr(' ', '-') } +
      prose.call(page).scan(/<a name="(.+?)">/).flatten
  end

  pages.each do |page|
    links = prose.call(page).gsub(/`[^`\n]*`/, '').scan(/\]\(([^)\s]+)\)/).flatten.grep_v(/\Ahttps:/).uniq
    next if links.empty?

    it "#{page}: every link leads to a file, and to a heading that is there" do
      broken = links.reject do |link|
        path, anchor = link.split('#', 2)
        target = path.empty? ? page : File.join(File.dirname(page), path).delete_prefix('./')
        target = Pathname.new(target).cleanpath.to_s
        File.exist?(File.join(root, target)) && (anchor.nil? || anchors.call(target).include?(anchor))
      end
      expect(broken).to be_empty
    end
  end

  # Plans are checked by the tests of planctl, and Bolt's by tools/test-bolt.
  (pages - %w[docs/plan-language.md]).each do |page|
    manifests = text.call(page).scan(/^```puppet\n(.*?)^```$/m).flatten.grep_v(%r{\A# (\S+\.plan|plans/\S+\.pp)$})
    next if manifests.empty?

    it "#{page}: every manifest is valid" do
      parser = Puppet::Pops::Parser::EvaluatingParser.new
      manifests.each { |manifest| expect { parser.parse_string(manifest, page) }.not_to raise_error }
    end
  end

  it 'shows an action in the README as the tested example has it' do
    file, action = text.call('README.md').match(/^```puppet\n# (\S+\.plan)\n(.*?)^```$/m).captures
    expect(text.call(file)).to include(action)
  end

  it 'lists every page in exactly one index' do
    indexes = %w[docs/README.md docs/writing-plans.md docs/development/README.md]
    listed = indexes.flat_map do |index|
      text.call(index).scan(/^\| \[.*?\]\((.*?)\)/).flatten.map { |link| (Pathname(index).dirname + link).to_s }
    end
    own = Dir.glob('docs/{,development/}*.md', base: root)
    expect(listed.select { |page| own.include?(page) }).to match_array(own - indexes)
  end

  # Alerts add a check's code as the anchor; spec/orchestrator/checks_spec.rb compares those with the headings.
  it 'has the page and the heading of each address that the module prints' do
    sources = Dir.glob('{data,files,lib,manifests,native,plans,tasks,templates,types}/**/*', base: root)
                 .grep_v(%r{\Anative/tests/|\.md\z}).select { |file| File.file?(File.join(root, file)) }
    addresses = sources.flat_map do |file|
      text.call(file).scrub.scan(%r{\b(CHANGELOG\.md|docs/[\w/.-]+\.(?:md|yaml))(?:#([\w-]+))?})
          .map { |found| [file, *found] }
    end
    broken = addresses.reject do |_, page, anchor|
      File.exist?(File.join(root, page)) && (anchor.nil? || anchors.call(page).include?(anchor))
    end
    expect(addresses.map(&:last)).to include('if-a-transfer-fails')
    expect(broken).to be_empty
  end

  it 'shows the files of the production site as they are' do
    files = %w[manifests/site.pp data/common.yaml].map { |file| text.call("examples/production/#{file}") }
    expect(text.call('docs/production.md')).to include(*files)
  end

  describe "the README's figures" do
    readme = text.call('README.md')
    performance = text.call('docs/performance.md')
    row = ->(page, label) { page.lines.grep(/\A\| #{Regexp.escape(label)}/).fetch(0).split('|').drop(2).map(&:strip) }
    sentences = readme.tr("\n", ' ')

    ['the writer is killed', 'the writer is frozen', "the writer's disk hangs", 'the writer reboots'].each do |outage|
      it "are those of docs/performance.md: #{outage}" do
        expect(row.call(readme, outage)).to eq row.call(performance, outage)
      end
    end

    it 'have the medians of a power cut' do
      medians = row.call(performance, '100 MB').first(2).map { |cell| cell[/\A\S+ s/] }
      expect(row.call(readme, 'power cut of all, 100 MB').first(2)).to match(medians.map { |one| start_with(one) })
    end

    it 'have the range of the rounds with a power cut' do
      ends = ['100 MB', '1 GB'].flat_map { |size| row.call(performance, size).first.match(/\((.*) to (.*)\)/).captures }
      range = ends.map { |one| Float(one) }.minmax
      expect(sentences).to include("[#{range.join(' to ')} s]")
    end

    it 'have the times of a recovery by the module and by a script' do
      measured = performance.tr("\n", ' ').match(/Synced after (\S+) s, and after (\S+) s with a script/).captures
      expect(sentences.match(/Synced after (\S+) s.*?A script took (\S+) s/).captures).to eq measured
    end

    it 'have the cost of binary logs' do
      ratio = Float(row.call(performance, 'archived |')[1])
      expect(sentences[/costs (\d+) % of the commits/, 1].to_i).to eq((100 * (1 - ratio)).round)
    end
  end
end
