# frozen_string_literal: true

# Run through tools/with-mariadb: members that start by the module's scripts, with its self-signed certificate.
require_relative '../support/transfer_cluster'
require 'puppet_x/galera/backup/client_settings'
require 'puppet_x/galera/member/self_signed_certificate'

RSpec.describe 'the self-signed certificate for clients' do
  attr_reader :cluster

  tls = '/var/lib/galera-member/tls'
  pem = "#{tls}/self-signed.pem"
  later = "#{Rig::OPTIONS}/90-later.cnf"
  has_own = Open3.capture2('mariadbd', '--version').first.include?(' Ver 11.')

  def needs_restart?(number)
    command = PuppetX::Galera::ServerCommand.new('mariadb')
    allow(command).to receive(:main_pid).and_return(cluster[number].pid) # there is no systemd
    PuppetX::Galera::SelfSignedCertificate.new('/var/lib/galera-member', command).needs_restart?
  end

  def offered(*arguments)
    command = PuppetX::Galera::ServerCommand.new('mariadb')
    command.run_beside(command.script('galera-unit'), 'certificate', *arguments).out.chomp
  end

  before(:context) { @cluster = TransferCluster.new }

  after do
    cluster[2].wipe
    cluster.joiner_settings = nil
    FileUtils.rm_rf([TransferCluster::SITE, '/root/.my.cnf', later])
  end

  it 'can be read only by the server' do
    expect(File.stat(pem)).to have_attributes(uid: Etc.getpwnam('mysql').uid, mode: 0o100600)
  end

  it 'needs no further restart' do
    expect(needs_restart?(1)).to be(false)
  end

  if has_own
    it "leaves the server its own, which clients verify by their account's password" do
      expect(cluster[1].sql('SELECT @@have_ssl, @@ssl_cert')).to eq("YES\tNULL")
    end
    next
  end

  it 'is offered, and not required' do
    expect(cluster[1].sql('SELECT @@have_ssl, @@ssl_cert, @@require_secure_transport')).to eq("YES\t#{pem}\t0")
  end

  it 'is not recorded as a certificate that a replica needs' do
    expect(cluster.donor.server.execute(PuppetX::Galera::Backup::ClientSettings::QUERY))
      .to include('sql_mode').and(satisfy { |settings| !settings.include?('ssl_cert') })
  end

  { '' => false, 'ssl' => false, 'skip-ssl-verify-server-cert' => false, "ssl-ca = #{tls}/ca.pem" => true,
    "ssl-cert = #{tls}/member.pem\nssl-key = #{tls}/member.pem" => true }.each do |lines, locked_out|
    it "knows whether it locks out a root with #{lines.inspect} in its option file" do
      File.write('/root/.my.cnf', "[client]\n#{lines}\n")
      server = cluster.donor.server
      expect(PuppetX::Galera::SelfSignedCertificate.locks_out?(server.client.admitted)).to be(locked_out)
      expect(server.status.sql).to eq('ok') unless locked_out
    end
  end

  %w[mariabackup rsync].each do |method|
    it "does not disturb a full transfer by #{method}" do
      # Without these, the scripts take up a certificate from the server's options.
      File.write(later, "[sst]\nssl-mode =\nencrypt = 0\ntkey =\ntcert =\ntca =\n") if method == 'rsync'
      cluster.joiner_settings = ["wsrep_sst_method = #{method}"]
      expect(cluster.join(2)).to be(true), -> { (cluster[1].logs + cluster[2].logs).lines.grep(/ERROR/).join }
      expect(cluster[2].sql('SELECT @@ssl_cert')).to eq(pem)
    end
  end

  it 'lets a server start without it if the file is cut short, and then asks for a restart' do
    MODULE_UNDER_TEST.prepare(cluster[2])
    File.truncate(cluster[2].path('member/tls/self-signed.pem'), 3000)
    expect(PuppetX::Galera::SelfSignedCertificate.new(cluster[2].path('member'), nil)).not_to exist
    expect(cluster.join(2)).to be(true), -> { cluster[2].logs }
    expect([cluster[2].sql('SELECT @@have_ssl'), needs_restart?(2)]).to eq(['DISABLED', true])
    File.write(TransferCluster::SITE, "[mysqld]\nskip-ssl\n")
    expect(needs_restart?(2)).to be(false)
  end

  ['ssl = OFF', 'skip-ssl', 'loose_disable_ssl', 'SSL_cert = /a.pem', 'ssl-ca = /a.pem',
   'tls_version = TLSv1.3'].each do |line|
    it "gives way to #{line}" do
      File.write(TransferCluster::SITE, "[mariadb]\n#{line}\n")
      expect(offered).to eq('')
    end
  end

  it "gives way to the unit's arguments, and to the option files that they name" do
    File.write('/srv/more.cnf', "[mysqld]\nssl = 0\n")
    other = '--skip-name-resolve'
    expect([offered('--skip-ssl'), offered('--defaults-extra-file=/srv/more.cnf', other), offered(other)])
      .to eq(['', '', pem])
  end

  it 'stays with require_secure_transport, and with settings for clients or for replication' do
    File.write(TransferCluster::SITE, "[client]\nssl = OFF\n[mysqld]\nrequire_secure_transport\n" \
                                      "wsrep_provider_options = a=b; socket.ssl=yes\n")
    expect(offered).to eq(pem)
  end

  it 'is kept from MariaDB Enterprise if that would replicate with it' do
    library = '--wsrep_provider=/usr/lib/galera/libgalera_enterprise_smm.so'
    expect([offered(library), offered(library, '--loose-wsrep_ssl_mode=PROVIDER')]).to eq(['', pem])
  end
end
