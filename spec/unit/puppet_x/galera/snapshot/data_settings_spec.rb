# frozen_string_literal: true

require 'spec_helper'
require 'puppet'
require 'puppet_x/galera/snapshot/data_settings'

RSpec.describe PuppetX::Galera::Snapshot::DataSettings do
  # Of a host with these overrides, whose data is in +its+ directory: those for the server on +datadir+.
  def of(overrides, its = nil, datadir = '/var/lib/mysql')
    parameters = { 'override_options' => overrides, 'datadir' => its }.compact
    process = Puppet::Type.type(:plan_process).new(name: 'Galera::Host[x]', plan: 'galera::host',
                                                   bundle: { 'files' => [] }, parameters: parameters)
    catalog = Puppet::Resource::Catalog.new
    catalog.add_resource(process)
    described_class.of_catalog(catalog, datadir)
  end

  it 'are those of the catalog that shape data, as arguments' do
    expect(of('mysqld' => { 'lower_case_table_names' => 1, 'innodb-page-size' => '8k', 'max_connections' => 300,
                            'sql_mode' => '"ANSI_QUOTES"', 'innodb_strict_mode' => false }))
      .to eq(%w[--lower_case_table_names=1 --innodb-page-size=8k --sql_mode=ANSI_QUOTES --innodb_strict_mode=false])
  end

  it 'may be Sensitive, as Deferred ones are, but no password of a key file gets into a command line' do
    hidden = Puppet::Pops::Types::PSensitiveType::Sensitive
    found = of('mysqld' => { 'innodb_page_size' => hidden.new('8k'),
                             'file_key_management_filekey' => hidden.new('pw') })
    expect(found.first).to eq('--innodb_page_size=8k')
    expect(found.join).not_to include('pw')
  end

  it 'are of the sections that a server reads, and of the server with this data directory' do
    sections = { 'client' => { 'character_set_client' => 'x' }, 'mariadb-10.11' => { 'innodb_page_size' => '4k' } }
    expect([of(sections), of(sections, nil, '/data'), of(sections, '/data', '/data')])
      .to eq([['--innodb_page_size=4k'], [], ['--innodb_page_size=4k']])
  end

  it 'last where an installation keeps the value with which it was made' do
    configured = PuppetX::Galera::Command::Result.new(status: 0, out: "--port=1\n", timed_out: false)
    allow(PuppetX::Galera::Command).to receive(:run).and_return(configured)
    lasting = %w[lower_case_table_names=1 innodb-data-file-path=a:64M].map do |one|
      described_class.lasting?(["--#{one}"])
    end
    expect(lasting).to eq([false, true])
    configured.out = "--datadir=/var/lib/mysql\n--loose-innodb-page-size=8k\n"
    expect(described_class.lasting?([])).to be true
  end

  # As each release says it, when it finds data that was made without the setting.
  {
    'innodb_data_home_dir' => "InnoDB: undo tablespace './/undo001' exists. Creating system tablespace with existing " \
                              'undo tablespaces is not supported.', # 11.8
    'innodb_undo_directory' => 'InnoDB: Failed to open the undo tablespace undo002', # 11.8
    'innodb_undo_tablespaces' => 'InnoDB: Expected to open innodb_undo_tablespaces=5 but was able to find only 0' # 10.5
  }.each do |name, refusal|
    it "last for #{name}, by what mariadbd says of it" do
      allow(PuppetX::Galera::Command).to receive(:run)
        .and_return(PuppetX::Galera::Command::Result.new(status: 0, out: '', timed_out: false))
      expect([described_class.lasting?(["--#{name}=5"]), described_class.refused?(refusal)]).to eq([true, true])
    end
  end

  it 'are not refused for what a server tells of its start' do
    expect(described_class.refused?('InnoDB: 128 rollback segments in 3 undo tablespaces are active.')).to be false
  end

  it 'do not pass for none where the configuration cannot be read' do
    allow(PuppetX::Galera::Command).to receive(:run)
      .and_return(PuppetX::Galera::Command::Result.new(status: 1, err: 'Fatal error in defaults handling',
                                                       timed_out: false))
    expect { described_class.lasting?([]) }.to raise_error(Puppet::Error, /Fatal error/)
  end
end
