# frozen_string_literal: true

require_relative '../../../../support/plan_helper'
require_relative '../../../../support/native_library'
require_relative '../../../../support/privileges'

RSpec.describe PuppetX::Plan::Native do
  include_context 'with Puppet'

  {
    { 'ruby_version' => '3.1.0', 'target_cpu' => 'x86_64', 'host_os' => 'linux-gnu' } => 'x86_64-gnu',
    { 'ruby_version' => '2.7.0', 'target_cpu' => 'aarch64', 'host_os' => 'linux' } => 'aarch64-gnu',
    { 'ruby_version' => '3.2.0', 'target_cpu' => 'x86_64', 'host_os' => 'linux-musl' } => 'x86_64-musl'
  }.each do |config, flavour|
    it "wants #{flavour} for a Ruby of #{config['host_os']}" do
      expect(described_class.flavour(config)).to eq(flavour)
    end
  end

  it 'looks beside the Ruby files, where pluginsync puts it' do
    expect(described_class::DIRECTORY).to eq(File.join(PlanHelper::MODULE_ROOT, 'lib/puppet_x/galera/native'))
  end

  context 'with a file in its place' do
    around do |example|
      Dir.mktmpdir do |directory|
        @directory = directory
        File.chmod(0o755, directory)
        FileUtils.mkdir_p(File.dirname(file))
        example.run
      end
    end

    before do
      skip 'plan_engine.so is not built' unless NativeLibrary.path
      hide_const('PlanEngine')
      stub_const('PuppetX::Plan::Native::DIRECTORY', @directory)
    end

    let(:whole) { File.binread(NativeLibrary.path) }

    def file
      File.join(@directory, described_class.flavour, 'plan_engine.so')
    end

    # What came of loading it: in a process of its own, since a library stays in the one that loaded it.
    def loading(bytes)
      File.binwrite(file, bytes)
      reader, writer = IO.pipe
      pid = fork do
        writer.write(Marshal.dump(in_child { yield if block_given? }))
        writer.close
        exit!(0)
      end
      writer.close
      said = reader.read
      Process.wait(pid)
      expect($?).to be_success # rubocop:disable Style/SpecialGlobalVars -- a crash is what it must not be
      Marshal.load(said) # rubocop:disable Security/MarshalLoad -- from our own child
    end

    def in_child
      yield
      described_class.load
      openssl = File.readlines('/proc/self/maps').filter_map { |line| line[%r{/.*\.so.*}] }.uniq.grep(/lib(ssl|crypto)/)
      { version: PlanEngine::VERSION, openssl: openssl.map { |path| File.basename(path)[/\A\w+/] }.sort }
    rescue described_class::Missing => e
      { error: e.message, half: Object.const_defined?(:PlanEngine) }
    end

    # Refused with these words; nothing of it is defined, and the message names what is wanted and what is there.
    def expect_refused(result, words)
      expect(result).to match(error: words, half: false)
      flavour = described_class.flavour
      expect(result[:error]).to include("#{flavour}/plan_engine.so", "has libraries for #{flavour}")
    end

    def changed(from, to)
      whole.sub(from.b) { to.b }
    end

    it 'loads one that fits, and the process has no OpenSSL but that of Ruby' do
      expect(loading(whole)).to match(version: /\A\d+\.\d+\.\d+\z/, openssl: %w[libcrypto libssl])
    end

    it 'refuses what is no library' do
      expect_refused(loading(''), /cannot be loaded: .*file too short/)
      expect_refused(loading("version https://example.com\n" * 9), /cannot be loaded: .*invalid ELF header/)
    end

    it 'refuses one for another processor' do
      expect_refused(loading(whole.dup.tap { |bytes| bytes.setbyte(18, 243) }), /cannot be loaded: .*for this platform/)
    end

    it 'refuses one of which only a part arrived, wherever it ends' do
      [whole.size / 2, whole.size / 9, whole.size - 1, 100, 60].each do |length|
        expect_refused(loading(whole[0, length]), /is truncated;/)
      end
    end

    it 'refuses one that wants what this Ruby has not' do
      expect_refused(loading(changed("rb_eStandardError\0", "rb_eStandardErrox\0")),
                     /cannot be loaded: .*undefined symbol: rb_eStandardErrox/)
    end

    it 'says that it may not be read', skip: Privileges.lack(:root) do
      refused = loading(whole) do
        File.chmod(0o000, file)
        Process::Sys.setresuid(65_534, 65_534, 65_534)
      end
      expect_refused(refused, /cannot be loaded: Permission denied/)
    end

    it 'names a file system from which nothing may be executed, and the way out', skip: Privileges.lack(:mounts) do
      expect(system('mount', '-t', 'tmpfs', '-o', 'noexec', 'tmpfs', File.dirname(file))).to be(true)
      expect_refused(loading(whole), /cannot be loaded: \S+ is mounted with noexec; .* Remount it .* or .*libdir/)
    ensure
      system('umount', File.dirname(file))
    end
  end
end
