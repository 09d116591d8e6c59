# frozen_string_literal: true

require 'spec_helper'
require 'open3'
require 'puppet'
require_relative '../../support/certificates'
require_relative '../../support/site_chain'

# Real providers, files and OpenSSL; the database server and its unit are doubles.
RSpec.describe 'The types of certificates' do
  sensitive = Puppet::Pops::Types::PSensitiveType::Sensitive
  let(:directory) { Dir.mktmpdir }
  let(:status) { PuppetX::Galera::Server::Status.new(sql: 'ok') }
  let(:options) { [] }
  let(:server) { instance_double(PuppetX::Galera::Server, status: status, execute: '', options: options) }

  before do
    Puppet[:certname] = 'db1'
    %i[statedir statefile transactionstorefile].each { |name| Puppet[name] = path(name.to_s) }
    Certificates.write(directory, 'db1')
    { hostcert: 'certs/db1.pem', hostprivkey: 'private_keys/db1.pem', localcacert: 'certs/ca.pem' }
      .each { |setting, file| Puppet[setting] = path(file) }
    %i[galera_certificate galera_client_certificate].each { |name| Puppet::Type.type(name).provider(:mariadb) }
    look = PuppetX::Galera::Unit::Look.new(main_pid: Process.pid, invocation: 'first')
    allow(PuppetX::Galera::Server).to receive(:new).and_return(server)
    allow(PuppetX::Galera::Unit).to receive(:new).and_return(instance_double(PuppetX::Galera::Unit, look: look))
  end

  after { FileUtils.remove_entry(directory) }

  def path(name)
    File.join(directory, name)
  end

  def apply(type, **parameters)
    resource = Puppet::Type.type(type).new(name: 'one', user: Etc.getpwuid.name, service: 'mariadb', **parameters)
    catalog = Puppet::Resource::Catalog.new.tap { |one| one.add_resource(resource) }
    result = catalog.apply.report.resource_statuses[resource.ref]
    resource.plan_data.merge('changed' => result.changed, 'failed' => result.failed)
  end

  describe 'galera_certificate' do
    old, new = %w[old new].map { |text| sensitive.new(text) }
    steps = [{ 'current' => 'puppet', 'next' => old }, { 'current' => old, 'previous' => 'puppet' },
             { 'current' => old }, { 'current' => old, 'next' => new },
             { 'current' => new, 'previous' => old }, { 'current' => new }]
            .map.with_index(1) do |step, revision|
      step.merge('origin' => 'a', 'revision' => revision, 'version' => 1)
    end

    def install(keys, member = 'tls')
      apply(:galera_certificate, directory: path(member.to_s), **{ keys: keys }.compact)
    end

    def accepts?(member, peer)
      store = OpenSSL::X509::Store.new.add_file(path("#{member}/ca.pem"))
      store.verify(OpenSSL::X509::Certificate.new(File.read(path("#{peer}/member.pem"))))
    end

    it 'lets members connect that are one step apart, and none with a dropped authority' do
      [nil, *steps].each_with_index { |keys, member| install(keys, member) }
      expect((0..6).each_cons(2)).to all(satisfy { |one, other| accepts?(one, other) && accepts?(other, one) })
      expect([accepts?(3, 0), accepts?(6, 3)]).to eq([false, false])
    end

    context "with a server that runs with the site's own certificate" do
      let(:files) do
        { 'key' => 'site/private_keys/site.pem', 'cert' => 'site/certs/site.pem', 'ca' => 'site/certs/ca.pem' }
      end
      let(:status) { PuppetX::Galera::Server::Status.new(sql: 'ok', tls_files: files) }

      before do
        Certificates.write(path('site'), 'site')
        allow(server).to receive(:datadir).and_return(directory)
      end

      it 'keeps that until the cluster has its own keys, and asks for a restart first' do
        expect(install(nil)).to include('loaded' => false, 'stale_invocation' => 'first', 'failed' => false)
        expect(install(nil)).to include('loaded' => false, 'changed' => false)
        expect(File.read(path('tls/member.pem'))).to include(File.read(path('site/certs/site.pem')))

        files['key'] = path('tls/member.pem')
        expect(install(steps[0])).to include('loaded' => true)
        expect(File.read(path('tls/ca.pem'))).to include(File.read(path('site/certs/ca.pem')))
        steps[1..2].each { |keys| install(keys) }
        expect(Dir.glob(path('tls/adopted*'))).to eq([])
      end

      it "copies no file that the server's account cannot read" do
        File.chmod(0o700, directory)
        result = apply(:galera_certificate, directory: path('tls'), user: 'nobody')
        expect([result.values_at('failed', 'loaded'), Dir.glob(path('tls/*'))]).to eq([[true, false], []])
      end
    end

    it 'remembers on disk who has its revision of the keys' do
      sent = ->(step, holders) { apply(:galera_certificate, directory: path('tls'), keys: step, holders: holders) }
      sent.call(steps[2], %w[db1 db3])
      expect(sent.call(steps[2], %w[db2])).to include('holders' => %w[db1 db2 db3], 'changed' => false)
      expect(install(nil)['holders']).to eq(%w[db1 db2 db3])
      expect(sent.call(steps[3], %w[db1])['holders']).to eq(%w[db1])
      expect(sent.call(steps[2], %w[db3])['holders']).to eq(%w[db1])
    end

    # The real rsync, whose client starts the daemon on a pipe
    def rsync_admits?(joiner, donor, peers_have_keys: 'yes')
      skip 'rsync is not on this machine' unless Puppet::Util.which('rsync')

      program = File.expand_path('../../../files/rsync-for-sst', __dir__)
      File.write(path('rsyncd.conf'), "use chroot = no\nlog file = /dev/null\n[sst]\npath = /usr\n")
      daemon = "GALERA_STATE_DIR=#{path(joiner.to_s)} #{program} --daemon --config #{path('rsyncd.conf')}"
      output, status = Open3.capture2e({ 'GALERA_STATE_DIR' => path(donor.to_s), 'RSYNC_CONNECT_PROG' => daemon,
                                         'GALERA_PEERS_HAVE_KEYS' => peers_have_keys, 'RSYNC_PASSWORD' => 'none' },
                                       program, 'rsync://localhost/sst/')
      raise output unless status.success? || output.include?('auth failed')

      status.success?
    end

    it 'has rsync admit members that are one step apart, and no others' do
      [nil, *steps].each_with_index { |keys, member| install(keys, "#{member}/tls") }
      expect((0..6).each_cons(2)).to all(satisfy { |pair| rsync_admits?(*pair) && rsync_admits?(*pair.reverse) })
      expect([rsync_admits?(3, 0), rsync_admits?(6, 3)]).to eq([false, false])
    end

    it 'leaves rsync open while a donor may have no password' do
      install(steps[2], 'joiner/tls')
      expect(rsync_admits?('joiner', 'donor', peers_have_keys: nil)).to be(true)
      install(steps[3].merge('open_rsync' => true), 'joiner/tls')
      expect(rsync_admits?('joiner', 'donor')).to be(true)
    end

    it "never copies Puppet's key for a new cluster, and keeps the keyring from others" do
      expect([install('undecided')['changed'], File.exist?(path('tls'))]).to eq([false, false])
      expect(install(steps[2])['keyring']).to include('current' => an_instance_of(sensitive))
      expect(File.read(path('tls/member.pem'))).not_to include(File.readlines(Puppet[:hostprivkey])[5])
      expect(File.stat(path('tls/keyring.json')).mode & 0o777).to eq(0o600)
    end

    it 'keeps its keyring when the orchestrator has none, or an earlier one' do
      install(steps[2])
      expect([steps[2], nil, 'undecided', steps[0]].map { |keys| install(keys)['changed'] }).to all(be(false))
      expect(install(steps[0].merge('origin' => 'b'))['keyring']).to include('origin' => 'b')
      expect(install('puppet')).to include('keyring' => nil, 'changed' => true)
    end

    it 'names the server that still trusts a dropped authority' do
      expect(steps.first(3).map { |keys| install(keys)['stale_invocation'] }).to eq([nil, nil, 'first'])
    end

    it 'confirms nothing while a starting server has the earlier files' do
      status.sql = 'none'
      expect(install(steps[0])).to include('loaded' => false, 'failed' => false)
      status.sql = 'ok'
      expect(install(steps[0])).to include('loaded' => true)
    end
  end

  describe 'galera_client_certificate' do
    let(:certificate) { OpenSSL::X509::Certificate.new(Certificates.files('db1')['certs/db1.pem']) }

    def install
      apply(:galera_client_certificate, certificate: Puppet[:hostcert], key: Puppet[:hostprivkey], names: ['db1'],
                                        path: path('tls/clients.pem'))
    end

    def renew(**validity)
      certificate.sign(Certificates.authority.last, OpenSSL::Digest.new('SHA256'))
      Certificates.aged(certificate, Certificates.authority, **validity)
                  .tap { |renewed| File.write(Puppet[:hostcert], renewed.to_pem) }.not_after.to_i
    end

    it 'takes a renewed certificate, and reports it only when the server has loaded it' do
      expect(Array.new(2) { install['changed'] }).to eq([true, false])
      expires = renew(left: 5, days: 8)
      status.sql = 'none'
      expect(install).to include('expires' => certificate.not_after.to_i)
      status.sql = 'ok'
      expect(install).to include('expires' => expires, 'renew_from' => be_within(1).of(expires - (2 * 86_400)))
      expect(server).to have_received(:execute).with(/FLUSH LOCAL SSL/).twice
    end

    it 'takes a chain in any order, with comments, a byte-order mark and CRLF' do
      text = "\uFEFF# Zertifikat f\u00FCr db1\n#{Certificates.authority.first}#{certificate}"
      File.write(Puppet[:hostcert], text.gsub("\n", "\r\n"))
      install
      expect(File.read(path('tls/clients.pem'))).to end_with("#{certificate}#{Certificates.authority.first}")
    end

    {
      /expired on/ => -> { renew(left: -1) },
      /not valid before/ => -> { renew(left: 366) },
      /not valid for db1/ => lambda {
        certificate.subject = OpenSSL::X509::Name.new([%w[CN db2]])
        renew(left: 9)
      },
      /lacks serverAuth/ => lambda {
        certificate.add_extension(OpenSSL::X509::ExtensionFactory.new.create_extension('extendedKeyUsage',
                                                                                       'clientAuth'))
        renew(left: 9)
      },
      /is not the key of/ => -> { File.write(Puppet[:hostprivkey], Certificates.authority.last.to_pem) },
      /without a password/ => lambda {
        File.write(Puppet[:hostprivkey], Certificates.authority.last.to_pem(OpenSSL::Cipher.new('aes256'), 'secret'))
      },
      /no certificate in PEM/ => -> { File.write(Puppet[:hostcert], '') },
      /there is no file/ => -> { File.unlink(Puppet[:hostcert]) },
      /remove --Loose-ssl=Off/ => -> { options.push("--ssl_cert=#{path('tls/clients.pem')}", '--Loose-ssl=Off') },
      /remove --skip-ssl/ => -> { options.push("--ssl_cert=#{path('tls/clients.pem')}", '--skip-ssl') }
    }.each do |refusal, damage|
      it "keeps the last good copy, and says '#{refusal.source}'" do
        good = install['expires']
        instance_exec(&damage)
        expect(install).to include('failed' => true, 'refusal' => refusal, 'expires' => good)
      end
    end

    context 'with intermediate certificates' do
      def deliver(chain)
        apply(:galera_client_certificate, path: path('tls/clients.pem'), **SiteChain.write(directory, chain))
      end

      def copy
        File.read(path('tls/clients.pem'))
      end

      def trust_on_this_machine(chain)
        File.write(path('trusted.pem'), SiteChain.pem(chain))
        file = path('trusted.pem')
        allow_any_instance_of(OpenSSL::X509::Store).to receive(:set_default_paths) { |store| store.add_file(file) }
      end

      before do
        trust_on_this_machine('first')
        deliver('first mid')
      end

      SiteChain::GOOD.each_key do |chain|
        it "takes '#{chain}' once" do
          expect(Array.new(2) { deliver(chain).values_at('changed', 'failed') }).to eq([[true, false], [false, false]])
        end
      end

      SiteChain::BAD.each do |chain, refusal|
        it "refuses '#{chain}'" do
          expect(deliver(chain)).to include('failed' => true, 'refusal' => refusal)
          expect(copy).to end_with(SiteChain.pem('first mid'))
        end
      end

      it 'puts each certificate before its issuer' do
        deliver('root expired_mid mid by_low low')
        expect(copy).to end_with(SiteChain.pem('by_low low mid root expired_mid'))
      end

      it 'reports the first expiry in the chain that the server has loaded' do
        expires = SiteChain.certificate('ending_mid').not_after.to_i
        expect(deliver('second ending_mid')).to include('expires' => expires, 'renew_from' => be < Time.now.to_i)
        status.sql = 'none'
        expect(deliver('second mid')).to include('expires' => expires)
      end

      it 'ends a chain at a root that the machine trusts, but not at an intermediate' do
        trust_on_this_machine('root mid new_root')
        expect(deliver('second')).to include('failed' => true)
        expect(deliver('second mid expired_cross')).to include('failed' => false, 'expires' => be > Time.now.to_i)
        expect(deliver('by_new_root')).to include('failed' => false)
      end

      it 'needs no intermediate if clients have done without it' do
        File.unlink(path('tls/clients.pem'))
        expect(%w[first second].map { |chain| deliver(chain) }).to all(include('failed' => false))
      end

      it 'puts the last copy back if the server cannot load the new one' do
        allow(server).to receive(:execute).and_raise(Puppet::Error, 'Unable to get private key')
        expect(deliver('second mid')).to include('failed' => true, 'refusal' => /Unable to get private key/)
        expect(copy).to end_with(SiteChain.pem('first mid'))
      end
    end
  end
end
