# frozen_string_literal: true

require 'digest'
require 'fileutils'
require 'json'
require 'open3'
require 'tmpdir'

# The real tools in a copy of the project, with this machine's packages. Debian's versions come from a prepared cache,
# and a fake apt-get fails like one without a network.
RSpec.describe 'security fixes in a release' do
  project = File.expand_path('../..', __dir__)

  let(:root) { Dir.mktmpdir }
  let(:cache) { "#{root}/puppet-galera/#{File.read('/etc/os-release')[/^VERSION_CODENAME=(\w+)/, 1]}-versions" }
  let(:installed) { tool('security-fixes', 'linked').first.lines.to_h(&:split) }

  def file(path, text)
    FileUtils.mkdir_p(File.dirname(path))
    File.write(path, text)
  end

  def tool(name, *arguments, env: {})
    environment = { 'XDG_CACHE_HOME' => root, 'PATH' => "#{root}/bin:#{ENV.fetch('PATH')}",
                    'GALERA_SKIP_SECURITY_CHECK' => nil }
    output, status = Open3.capture2e(environment.merge(env), "#{root}/tools/#{name}", *arguments)
    [output, status.success?]
  end

  def debian_has(versions = {})
    all = installed.merge('curl' => '7.0-1+deb12u1', 'libmariadb-dev' => '7.0-1+deb12u1').merge(versions)
    file(cache, all.map { |pair| "#{pair.join(' ')}\n" }.join)
  end

  # As the tool leaves it.
  def cached(library, maker)
    recipe = [maker, 'debian-lists.sh'].map { |name| File.read("#{root}/tools/#{name}") }.join
    file("#{root}/build/deps/#{library}/.made-by", Digest::SHA256.hexdigest(recipe))
    file("#{root}/build/deps/#{library}/version", "7.0-1+deb12u1\n")
  end

  before do
    FileUtils.cp_r("#{project}/tools", root)
    file("#{root}/bin/apt-get", "#!/bin/sh\necho 'fake apt-get: no network' >&2\nexit 100\n")
    File.chmod(0o755, "#{root}/bin/apt-get")
  end

  after { FileUtils.rm_rf(root) }

  it 'passes without a network while the cached versions are fresh' do
    debian_has
    expect(tool('security-fixes', 'check')).to eq(['', true])
  end

  it 'fetches the versions again if the cache lacks a library' do
    debian_has
    file(cache, File.readlines(cache).grep_v(/\Alibabsl-dev /).join)
    expect(tool('security-fixes', 'check')).to match([/fake apt-get.*cannot fetch/m, false])
  end

  %w[build-release build-packages].each do |name|
    it "stops #{name} where Debian has a newer revision of a library" do
      debian_has('libssl-dev' => "#{installed['libssl-dev']}+deb12u99")
      expect(tool(name, env: { 'SOURCE_DATE_EPOCH' => '1' }))
        .to match([/libssl-dev is \S+, and Debian has \S+deb12u99\n.*install-dependencies/, false])
    end
  end

  it 'fails where it cannot find out, unless the check is switched off' do
    debian_has
    FileUtils.touch(cache, mtime: Time.now - 7200)
    expect(tool('build-release')).to match([/cannot fetch.*GALERA_SKIP_SECURITY_CHECK/, false])
    expect(tool('security-fixes', 'check', env: { 'GALERA_SKIP_SECURITY_CHECK' => '1' }))
      .to match([/may lack security fixes/, true])
  end

  { 'libcurl' => %w[build-libcurl curl], 'libmariadb' => %w[fetch-libmariadb libmariadb-dev] }
    .each do |library, (maker, package)|
    it "keeps the cached #{library} only while it is current" do
      cached(library, maker)
      debian_has
      expect(tool(maker)).to match([/already in/, true])
      debian_has(package => '7.0-1+deb12u2')
      expect(tool(maker)).to match([/fetching Debian's.*fake apt-get/m, false])
    end
  end

  it 'builds again what was built with other versions' do
    file("#{root}/out/build.ninja", "rule touch\n  command = touch $out\nbuild program: touch\n")
    kept = [nil, nil, "libssl-dev 1\n"].map do |stamp|
      file("#{root}/out/program", '')
      file("#{root}/out/linked-packages", stamp) if stamp
      tool('security-fixes', 'clean', "#{root}/out")
      File.exist?("#{root}/out/program")
    end
    expect(kept).to eq([false, true, false])
  end

  it "lists every linked library with Debian's revision" do
    cached('libcurl', 'build-libcurl')
    cached('libmariadb', 'fetch-libmariadb')
    components = JSON.parse(tool('bill-of-materials', 'galera', '1.0.0').first)['components']
    expect(components.map { |one| one['version'] }).to match_array(installed.values + (['7.0-1+deb12u1'] * 2))
  end
end
