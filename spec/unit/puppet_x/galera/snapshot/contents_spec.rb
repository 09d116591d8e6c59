# frozen_string_literal: true

require 'spec_helper'
require 'puppet'
require 'puppet_x/galera/snapshot/contents'
require 'puppet_x/galera/mariadb/private_client'

# What a server answers is given; lab/scenarios asks a real one.
RSpec.describe PuppetX::Galera::Snapshot::Contents do
  let(:directory) { Dir.mktmpdir }
  let(:tables) { +"BASE TABLE\tInnoDB\tshop\titem\tDynamic\tutf8mb4_general_ci\t\n" }
  let(:accounts) { +"localhost\troot\t{}\n" }
  let(:floats) { +'' }
  let(:dumped) { +"INSERT INTO `item` VALUES (1);\n" }
  let(:client) do
    instance_double(PuppetX::Galera::Snapshot::PrivateClient, environment: {}).tap do |client|
      allow(client).to receive(:query) { |sql| answer(sql) }
      allow(client).to receive(:command) { |_, *options| ['sh', '-c', 'cat "$1"', '-', dump_file, *options] }
    end
  end

  after { FileUtils.remove_entry(directory) }

  def dump_file
    File.join(directory, 'dump').tap { |path| File.write(path, dumped) }
  end

  def answer(sql)
    case sql
    when described_class::TABLES then tables
    when described_class::WITHOUT_TIMES then described_class::TIMED.map { |name| "SELECT * FROM mysql.#{name};\n" }.join
    when described_class::WITH_FLOATS then floats.empty? ? '' : "`shop`.`item`\n"
    when /\ACHECKSUM/ then floats
    else accounts
    end
  end

  def digest
    described_class.new(client, timeout: 10).digest
  end

  it 'are the same where all is the same' do
    expect(digest).to match(/\A\h{64}\z/).and eq(digest)
  end

  it 'are others where anything differs: how tables are stored, accounts, rows, digits that a dump leaves out' do
    digests = [digest]
    [[tables, "VIEW\tNULL\tshop\tv"], [accounts, 'app'], [dumped, '(2)'], [floats, '7']].each do |answer, more|
      answer << "#{more}\n"
      digests << digest
    end
    expect(digests.compact.uniq.length).to eq(5)
  end

  ["SYSTEM VERSIONED\tInnoDB", "BASE TABLE\tAria", "BASE TABLE\tNULL", "NEW KIND\tInnoDB"].each do |kind|
    it "are not known to be the same with a table that is #{kind.tr("\t", ' ')}" do
      tables << "#{kind}\tshop\thistory\tDynamic\t\t\n"
      expect(Puppet).to receive(:notice).with(/join by a full state transfer.*shop\.history: #{kind.sub("\t", ', ')}/)
      expect(digest).to be_nil
    end
  end

  it 'are not known where the server does not answer, or a dump breaks off' do
    allow(Puppet).to receive(:notice)
    allow(client).to receive(:command).and_return(['sh', '-c', 'echo half; exit 2'])
    broken = digest
    allow(client).to receive(:query).and_raise(Puppet::Error, 'MariaDB: ERROR 1045 (28000)')
    expect([broken, digest]).to eq([nil, nil])
    expect(Puppet).to have_received(:notice).with(/ERROR 1045/)
  end

  it 'are not known where tables of accounts are missing' do
    allow(client).to receive(:query).with(described_class::WITHOUT_TIMES).and_return("SELECT * FROM mysql.proc;\n")
    expect(Puppet).to receive(:notice).with(/of the 7 system tables/)
    expect(digest).to be_nil
  end
end
