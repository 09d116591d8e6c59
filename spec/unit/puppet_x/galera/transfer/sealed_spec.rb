# frozen_string_literal: true

require 'spec_helper'
require 'puppet'
require 'puppet_x/galera/transfer/sealed'
require_relative '../../../../support/certificates'
require_relative '../../../../support/native_library'

# With the real library, and the specs' own CA as Puppet's.
RSpec.describe PuppetX::Galera::Sealed do
  let(:directory) { Dir.mktmpdir }
  let(:secret) { 'galera_sst_0_1:s3cret' }

  before do
    skip 'plan_engine.so is not built' unless NativeLibrary.path
    stub_const('PuppetX::Plan::Native::DIRECTORY', NativeLibrary.directory)
    Puppet[:ssldir] = directory
    { hostcert: certificate('db1'), hostprivkey: key('db1'), localcacert: ca, hostcrl: list }.each do |setting, text|
      Puppet[setting] = File.join(directory, "#{setting}.pem")
      File.write(Puppet[setting], text)
    end
  end

  after { FileUtils.remove_entry(directory) }

  def ca
    Certificates.files('db1')['certs/ca.pem']
  end

  def list
    Certificates.files('db1')['crl.pem']
  end

  def certificate(name)
    Certificates.files(name)["certs/#{name}.pem"]
  end

  def key(name)
    Certificates.files(name)["private_keys/#{name}.pem"]
  end

  def become(name)
    File.write(Puppet[:hostcert], certificate(name))
    File.write(Puppet[:hostprivkey], key(name))
  end

  it 'is read by each of those for whom it was sealed, and by nobody else' do
    message = described_class.seal(secret, [certificate('db1'), certificate('db2')])
    expect(message).to start_with('-----BEGIN CMS-----')
    expect(message).not_to include('s3cret')
    read = %w[db1 db2 db3].map do |name|
      become(name)
      described_class.open(message)
    end
    expect(read).to eq([secret, secret, nil])
  end

  it 'is read with a key of an elliptic curve, beside one of RSA' do
    ec, ec_key = curve_certificate
    message = described_class.seal(secret, [certificate('db2'), ec.to_pem])
    File.write(Puppet[:hostcert], ec.to_pem)
    File.write(Puppet[:hostprivkey], ec_key.to_pem)
    expect(described_class.open(message)).to eq(secret)
  end

  it 'is read with a key that needs the password of `passfile`' do
    message = described_class.seal(secret, [certificate('db1')])
    encrypted = OpenSSL::PKey.read(key('db1')).export(OpenSSL::Cipher.new('aes-128-cbc'), 'a secret')
    File.write(Puppet[:hostprivkey], encrypted)
    expect { described_class.open(message) }.to raise_error(Puppet::Error, /has a password.*openssl pkey/)
    FileUtils.mkdir_p(File.dirname(Puppet[:passfile]))
    File.write(Puppet[:passfile], 'a secret')
    expect(described_class.open(message)).to eq(secret)
  end

  it 'is refused when it was changed on its way' do
    lines = described_class.seal(secret, [certificate('db1')]).lines
    last = lines[-2].unpack1('m')
    last.setbyte(-1, last.getbyte(-1) ^ 1)
    lines[-2] = [last].pack('m')
    expect { described_class.open(lines.join) }.to raise_error(Puppet::Error, /encrypted message was modified/)
  end

  # A store of 0.1.0 has a secret that this program has sealed. It can do so from version 3 on.
  it 'is exchanged with the program openssl', if: Open3.capture2('openssl', 'version').first =~ /\A\S+ [3-9]/ do
    files = %i[hostcert hostprivkey].map { |setting| Puppet[setting] }
    theirs = %w[-keyopt rsa_padding_mode:oaep -keyopt rsa_oaep_md:sha256]
    sealed, = Open3.capture2('openssl', 'cms', '-encrypt', '-binary', '-aes-256-gcm', '-outform', 'PEM',
                             '-recip', files.first, *theirs, stdin_data: secret)
    expect(described_class.open(sealed)).to eq(secret)
    opened, = Open3.capture2('openssl', 'cms', '-decrypt', '-binary', '-inform', 'PEM', '-recip', files.first,
                             '-inkey', files.last, stdin_data: described_class.seal(secret, [certificate('db1')]))
    expect(opened).to eq(secret)
  end

  it 'is for the holder of the first certificate of a chain, and not for the CA' do
    message = described_class.seal(secret, [certificate('db2') + certificate('db1')])
    expect(described_class.open(message)).to be_nil
  end

  it 'says that the library is missing' do
    hide_const('PlanEngine')
    stub_const('PuppetX::Plan::Native::DIRECTORY', directory)
    expect { described_class.seal(secret, [certificate('db1')]) }.to raise_error(Puppet::Error, /is missing/)
  end

  # By the CA of the specs, as Puppet's would with `key_type = ec`.
  def curve_certificate
    key = OpenSSL::PKey::EC.generate('prime256v1')
    made = OpenSSL::X509::Certificate.new
    made.version = 2
    made.serial = 77
    made.subject = OpenSSL::X509::Name.new([%w[CN curve]])
    made.issuer = Certificates.authority.first.subject
    made.public_key = key
    made.not_before = Time.now - 60
    made.not_after = Time.now + 3600
    [made.sign(Certificates.authority.last, OpenSSL::Digest.new('SHA256')), key]
  end
end

RSpec.describe PuppetX::Galera::NodeCertificate do
  let(:directory) { Dir.mktmpdir }
  let(:authority) { Certificates.authority }

  before do
    Puppet[:ssldir] = directory
    { localcacert: authority.first.to_pem, hostcrl: Certificates.revocations(authority).to_pem }.each do |setting, text|
      Puppet[setting] = File.join(directory, "#{setting}.pem")
      File.write(Puppet[setting], text)
    end
  end

  after { FileUtils.remove_entry(directory) }

  def objection(pem)
    described_class.objection(pem)
  end

  it 'has no objection to what Puppet\'s CA has signed' do
    expect(objection(Certificates.files('db1')['certs/db1.pem'])).to be_nil
  end

  it 'refuses what somebody else has signed, and what is no certificate' do
    stranger, = Certificates.certificate('stranger', 9, nil)
    expect(objection(stranger.to_pem)).to match(%r{/?CN ?= ?stranger is refused: self.signed}i)
    expect(objection('x')).to match(/not a certificate/)
  end

  # The list of a CA that has revoked the certificates with these serial numbers.
  def list(authority, *serials, begins: -3600)
    list = Certificates.revocations(authority)
    list.last_update = Time.now + begins
    serials.each do |serial|
      revoked = OpenSSL::X509::Revoked.new
      revoked.serial = serial
      revoked.time = Time.now - 60
      list.add_revoked(revoked)
    end
    list.sign(authority.last, OpenSSL::Digest.new('SHA256')).to_pem
  end

  it 'refuses what was revoked, unless the agent looks nothing up' do
    node, = Certificates.certificate('gone', 4711, authority)
    File.write(Puppet[:hostcrl], list(authority, 4711))
    expect(objection(node.to_pem)).to match(/certificate revoked/)
    Puppet[:certificate_revocation] = false
    expect(objection(node.to_pem)).to be_nil
  end

  it 'refuses everybody without a list, unless the agent is to have none' do
    File.unlink(Puppet[:hostcrl])
    node = Certificates.files('db1')['certs/db1.pem']
    expect(objection(node)).to match(/unable to get certificate CRL/)
    Puppet[:certificate_revocation] = false
    expect(objection(node)).to be_nil
  end

  it 'takes a list that begins within five minutes, since clocks differ' do
    node = Certificates.files('db1')['certs/db1.pem']
    File.write(Puppet[:hostcrl], list(authority, begins: 240))
    expect(objection(node)).to be_nil
    File.write(Puppet[:hostcrl], list(authority, begins: 360))
    expect(objection(node)).to match(/CRL is not yet valid/)
  end

  it 'looks up a CA below another one, but with `leaf`' do
    below = Certificates.certificate('CA below', 4712, authority, signs: true)
    node = Certificates.certificate('db1', 4713, below).first.to_pem
    File.write(Puppet[:localcacert], below.first.to_pem + authority.first.to_pem)
    File.write(Puppet[:hostcrl], list(authority) + list(below))
    expect(objection(node)).to be_nil
    File.write(Puppet[:hostcrl], list(authority, 4712) + list(below))
    expect(objection(node)).to match(/certificate revoked/)
    Puppet[:certificate_revocation] = 'leaf'
    expect(objection(node)).to be_nil
  end

  describe 'with a private key' do
    let(:plain) { Certificates.files('db1')['private_keys/db1.pem'] }

    before do
      Puppet[:hostprivkey] = File.join(directory, 'key.pem')
      Puppet[:passfile] = File.join(directory, 'password')
      File.write(Puppet[:hostprivkey], plain)
    end

    def encrypt
      File.write(Puppet[:hostprivkey], OpenSSL::PKey.read(plain).export(OpenSSL::Cipher.new('aes-128-cbc'), 'a secret'))
    end

    it 'gives mariadbd one without a password' do
      expect(described_class.key).to eq(plain)
      encrypt
      File.write(Puppet[:passfile], 'a secret')
      expect(described_class.key).to eq(plain)
    end

    it 'says which password is missing or wrong' do
      encrypt
      wanted = /private key #{Puppet[:hostprivkey]} .*passfile #{Puppet[:passfile]} does not have it/
      expect { described_class.key }.to raise_error(Puppet::Error, wanted)
      File.write(Puppet[:passfile], "a secret\n")
      expect { described_class.key }.to raise_error(Puppet::Error, wanted)
    end
  end
end
