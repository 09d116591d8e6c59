# frozen_string_literal: true

require 'digest'
require 'fileutils'
require 'open3'
require 'tmpdir'

# Each example has a small project with a copy of the tools.
RSpec.describe "the tools for a release's tag" do
  root = File.expand_path('../..', __dir__)

  around { |example| Dir.mktmpdir { |dir| Dir.chdir(dir) { example.run } } }

  before do
    FileUtils.mkdir(%w[tools pkg])
    File.write('metadata.json', '{"name": "planworks-galera", "version": "0.2.0"}')
  end

  define_method(:run) do |tool, *arguments|
    FileUtils.cp("#{root}/tools/#{tool}", 'tools', preserve: true)
    output, status = Open3.capture2e("tools/#{tool}", *arguments)
    [output, status.exitstatus]
  end

  describe 'tools/verify-tag' do
    def verify(tag, *headings)
      File.write('CHANGELOG.md', "# Changelog\n\n#{headings.map { |heading| "## #{heading}\n\nNews\n" }.join}")
      run('verify-tag', tag)
    end

    it "accepts the tag of the module's version, if the changelog begins with its date" do
      expect(verify('source-0.2.0', '0.2.0 (2027-01-31)', '0.1.0').last).to eq(0)
    end

    %w[source-0.3.0 v0.2.0].each do |tag|
      it "refuses the tag #{tag}" do
        expect(verify(tag, '0.2.0 (2027-01-31)')).to match([/the tag must be source-0\.2\.0/, 1])
      end
    end

    [['0.2.0 (unreleased)'], ['0.2.0'], ['0.1.0 (2027-01-31)'], ['0.3.0 (unreleased)', '0.2.0 (2027-01-31)'], []]
      .each do |headings|
      it "refuses a changelog with the headings #{headings}" do
        expect(verify('source-0.2.0', *headings)).to match([/must be '## 0\.2\.0 \(YYYY-MM-DD\)'/, 1])
      end
    end
  end

  describe 'tools/release-notes' do
    let(:url) { 'https://git.example.com/puppet-galera' }

    it 'has the Puppetfile lines of the installation page, with the checksum of the flat archive' do
      FileUtils.cp("#{root}/metadata.json", '.')
      File.write("pkg/planworks-galera-#{File.read('metadata.json')[/"version": "(.*?)"/, 1]}-flat.tgz", 'flat')
      page = File.read("#{root}/docs/installation.md").sub("'SHA256'", "'#{Digest::SHA256.hexdigest('flat')}'")
      notes, code = run('release-notes', url)
      lines = notes.scan(/^```ruby\n(.*?)^```$/m).flatten
      expect([code, lines]).to match([0, [/ tag: /, / type: 'tarball'/]])
      expect(page).to include(*lines)
    end

    it 'prints no line without the flat archive of this version' do
      File.write('pkg/planworks-galera-0.1.0-flat.tgz', 'older')
      expect(run('release-notes', url)).to match([%r{\A.*no pkg/\S+-0\.2\.0-flat\.tgz.*tools/build-release\n\z}, 1])
    end
  end
end
