# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/backup/declaration'

RSpec.describe Puppet::Type.type(:galera_backup) do
  let(:directory) { Dir.mktmpdir }
  let(:key) { "a key of sixteen letters, or more: ü\n" }
  let(:logs) { [] }

  before do
    stub_const('PuppetX::Galera::Backup::Config::DIRECTORY', "#{directory}/etc")
    stub_const('PuppetX::Galera::Background::StatusFile::DIRECTORY', "#{directory}/status")
    allow(Puppet::Util::Storage).to receive(:store)
  end

  after { FileUtils.rm_rf(directory) }

  def resource(name = 'nightly', settings: {}, **parameters)
    settings = { 'cluster' => 'c', 'repository' => '/mnt', 'schedule' => '02:00 UTC', 'verify' => true }.merge(settings)
    parameters = { ensure: :present, launcher: "#{directory}/background", key: key,
                   settings: settings }.merge(parameters)
    described_class.new(Puppet::Resource.new(:galera_backup, name, parameters: parameters,
                                                                   sensitive_parameters: [:key]))
  end

  # :failed, :changed or :unchanged
  def apply(*resources)
    catalog = Puppet::Resource::Catalog.new.tap { |one| one.add_resource(*resources) }
    report = catalog.apply.report
    logs.concat(report.logs.map(&:message))
    status = report.resource_statuses.fetch(resources.first.ref)
    return :failed if status.failed

    status.changed ? :changed : :unchanged
  end

  it 'writes the settings once, for root alone, logs no secret, and removes them' do
    expect([apply(resource), apply(resource),
            apply(resource(key: "other #{key}"))]).to eq(%i[changed unchanged changed])
    expect(PuppetX::Galera::Backup::Config.only.key).to eq("other #{key.chomp}")
    expect(File.stat("#{directory}/etc/nightly.json").mode & 0o777).to eq(0o600)
    expect(JSON.parse(File.read("#{directory}/status/backup-nightly.json")))
      .to include('declared' => Integer, 'max_age' => 129_600)
    expect(logs.join).not_to include('sixteen')
    expect(Array.new(2) { apply(resource(ensure: :absent)) }).to eq(%i[changed unchanged])
    expect(Dir.glob('**/*', base: directory)).to match_array(%w[etc status])
  end

  {
    { settings: { 'schedule' => 'every night' } } => /the schedule 'every night' is invalid .*; use a calendar event/,
    { settings: { 'schedule' => '2030-01-01' } } => /it does not repeat/,
    { key: 'Sensitive [value redacted]' } => /the key is the text that Puppet shows .* use alias/,
    { key: 'ENC[PKCS7,MIIBeQYJKoZI==]' } => /the key was not decrypted/,
    { sftp_private_key: "ENC[PKCS7,MIIB\n  eQ==]\n" } => /sftp_private_key was not decrypted/,
    { key: 'short' } => /fewer than 16 characters/,
    { key: "the first of two lines\nthe second" } => /key is not one line/
  }.each do |wrong, message|
    it "refuses #{wrong}, and writes nothing" do
      expect([apply(resource(**wrong)), logs.join, Dir.children(directory)]).to match([:failed, message, []])
    end
  end

  it 'refuses two with one repository' do
    expect(apply(resource, resource('hourly', settings: { 'repository' => '/mnt/' }))).to eq(:failed)
    expect(logs.join).to match(/'hourly' has the same repository/)
  end
end
