# frozen_string_literal: true

require 'spec_helper'
require 'fileutils'
require 'puppet_x/galera/mariadb/datadir_library'
require 'puppet_x/galera/mariadb/server_program'
require 'tmpdir'
require_relative '../../../../support/fake_path'

RSpec.describe PuppetX::Galera::ServerProgram do
  let(:directory) { Dir.mktmpdir }

  after { FileUtils.remove_entry(directory) }

  def program(name, mode = 0o755)
    File.join(directory, name).tap { |path| File.write(path, "#!/bin/sh\n", perm: mode) }
  end

  def found(*lines)
    unit = File.join(directory, 'x.service')
    File.write(unit, "#{lines.join("\n")}\n")
    PuppetX::Galera::DatadirLibrary.call(:program_in_unit, unit)
  end

  # Commands as MariaDB, Debian and Enterprise Linux have them in their units.
  {
    'ExecStart=%s --basedir=/usr $MYSQLD_OPTS $_WSREP_NEW_CLUSTER' => 'mariadbd',
    'ExecStart=%s $MYSQLD_OPTS' => 'mysqld',
    "ExecStart=/bin/sh -c \"set -f; VAR=`/usr/bin/x`; \\\n exec %s $MYSQLD_OPTS $VAR\"" => 'mariadbd',
    'ExecStart=-%s --user=mysql' => 'mariadbd',
    '# ExecStart=%s' => nil
  }.each do |line, name|
    it "#{name ? 'finds the server' : 'finds none'} in #{line.inspect}" do
      server = program(name || 'mariadbd')
      expect(found("ExecStartPre=/usr/bin/install -o mysql -d #{directory}", format(line, server)))
        .to eq(name && server)
    end
  end

  it 'takes no folder and no file that cannot be run for the server' do
    FileUtils.mkdir_p(File.join(directory, 'run/mysqld'))
    other = program('mariadbd', 0o644)
    server = program('mysqld')
    expect(found("ExecStartPre=/usr/bin/install -d #{directory}/run/mysqld", "ExecStart=#{other}",
                 "ExecStart=#{server}")).to eq(server)
  end

  it 'finds the one of a package in the folders that an agent may not have in its path' do
    stub_const("#{described_class}::FOLDERS", [directory])
    fake_path('/nowhere') # this host may have a server
    server = program('mysqld')
    expect([described_class.path, described_class.installed?]).to eq([server, true])
  end
end
