# frozen_string_literal: true

require_relative '../support/certificates'
require_relative '../support/plan_helper'

RSpec.describe "A member's run, as its certificates age" do
  include_context 'with a plan run'

  let(:authority) { Certificates.authority }

  before do
    Puppet[:ssldir] = path('ssl')
    Puppet[:certname] = 'db1'
    Certificates.write(path('ssl'), 'db1')
  end

  def age(setting, **validity)
    kind = setting == :hostcrl ? OpenSSL::X509::CRL : OpenSSL::X509::Certificate
    File.write(Puppet[setting], Certificates.aged(kind.new(File.read(Puppet[setting])), authority, **validity).to_pem)
  end

  def warnings
    apply("demo::host { 'member': }").messages(:warning)
  end

  it 'warns of its certificate, CA and revocation list four weeks before their end' do
    %i[hostcert localcacert hostcrl].each { |setting| age(setting, left: 27) }
    expect(warnings).to match([/The certificate .*db1\.pem expires on \d{4}-.*: renew it/,
                               /The CA certificate 'CN=Puppet CA: spec' in .*ca\.pem expires on/,
                               /The revocation list of 'CN=Puppet CA: spec' .* expires on .*crl_refresh_interval/])
  end

  it 'says what has expired' do
    age(:localcacert, left: -1)
    expect(warnings).to match([/The CA certificate .* expired on/])
  end

  it "is silent before Puppet's own renewal, and about a weekly list that is new enough" do
    age(:hostcert, left: 29)
    age(:hostcrl, left: 3, days: 7)
    expect(warnings).to be_empty
  end

  it 'ignores CAs and lists that it does not use' do
    other = Certificates.certificate('other CA', 1, nil)
    File.write(Puppet[:localcacert], Certificates.aged(other.first, other, left: 1).to_pem, mode: 'a')
    age(:hostcrl, left: 1)
    Puppet[:certificate_revocation] = false
    expect(warnings).to be_empty
  end
end
