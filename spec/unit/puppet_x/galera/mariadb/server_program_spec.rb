# frozen_string_literal: true

require 'fileutils'
require 'open3'
require 'puppet_x/galera/mariadb/server_program'
require 'tmpdir'
require_relative '../../../../support/fake_path'

# The class, and the program that systemd calls: both have to find the same server.
RSpec.describe PuppetX::Galera::ServerProgram do
  let(:directory) { Dir.mktmpdir }

  after { FileUtils.remove_entry(directory) }

  def program(name, mode = 0o755)
    File.join(directory, name).tap { |path| File.write(path, "#!/bin/sh\n", perm: mode) }
  end

  # What each of the two finds in a unit's file.
  def found(*lines)
    unit = File.join(directory, 'x.service')
    File.write(unit, "#{lines.join("\n")}\n")
    program = File.expand_path('../../../../../files/find-mariadbd', __dir__)
    said, = Open3.capture2e({ 'GALERA_UNIT_FILE' => unit }, program)
    [described_class.of_unit(unit), said.chomp]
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
      elsewhere = described_class.installed? ? described_class.path : a_string_including('mariadbd is not installed')
      expect(found("ExecStartPre=/usr/bin/install -o mysql -d #{directory}", format(line, server)))
        .to match(name ? [server, server] : [nil, elsewhere])
    end
  end

  it 'takes no folder and no file that cannot be run for the server' do
    FileUtils.mkdir_p(File.join(directory, 'run/mysqld'))
    other = program('mariadbd', 0o644)
    server = program('mysqld')
    expect(found("ExecStartPre=/usr/bin/install -d #{directory}/run/mysqld", "ExecStart=#{other}",
                 "ExecStart=#{server}")).to eq([server, server])
  end

  it 'finds the one of a package in the folders that an agent may not have in its path' do
    stub_const("#{described_class}::FOLDERS", [directory])
    fake_path('/nowhere') # this host may have a server
    server = program('mysqld')
    expect([described_class.path, described_class.installed?]).to eq([server, true])
  end
end
