# frozen_string_literal: true

# Run through tools/with-mariadb: a real client judges the renewals that the module takes, and those that it refuses.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'puppet_x/galera/mariadb/server'
require_relative '../rig/rig'
require_relative '../support/site_chain'

RSpec.describe 'a renewal of client_tls on a real server' do
  copy = '/var/lib/galera-member/tls/clients.pem'

  define_method(:copy_unchecked) do |chain|
    FileUtils.mkdir_p(File.dirname(copy))
    File.write(copy, SiteChain.write('/srv', chain).values_at(:key, :certificate).map { |file| File.read(file) }.join)
    PuppetX::Galera::Server.new.execute('FLUSH LOCAL SSL') if @server
  end

  def deliver(chain)
    provider = Puppet::Type.type(:galera_client_certificate).new(name: 'one', **SiteChain.write('/srv', chain)).provider
    provider.current = :true unless provider.current == :true
  end

  def connect(root)
    File.write('/srv/root.pem', SiteChain.pem(root))
    Open3.capture2e('mariadb', '--no-defaults', '--protocol=tcp', '--host=localhost', '--user=app', '-BN',
                    '--ssl-ca=/srv/root.pem', '--ssl-verify-server-cert', '-e', "SELECT 'verified'").first.chomp
  end

  before(:context) do
    copy_unchecked('first mid')
    @server = Rig.server("ssl_cert = #{copy}", "ssl_key = #{copy}")
    @server.sql('CREATE USER app')
  end

  after(:context) { @server.stop('KILL') }
  before { copy_unchecked('first mid') }

  SiteChain::GOOD.each do |chain, root|
    it "serves clients with '#{chain}'" do
      deliver(chain)
      expect(connect(root)).to eq('verified')
    end
  end

  SiteChain::BAD.each do |chain, refusal|
    it "keeps serving clients, which would refuse '#{chain}'" do
      expect { deliver(chain) }.to raise_error(refusal)
      expect(connect('root')).to eq('verified')
      copy_unchecked(chain)
      expect(connect('root')).to include('ERROR 2026')
    end
  end
end
