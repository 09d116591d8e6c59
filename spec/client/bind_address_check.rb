# frozen_string_literal: true

# Run through tools/with-mariadb: which bind-address stays, by the option files as a real server reads them.
$LOAD_PATH.unshift(File.expand_path('../../lib', __dir__))
require 'puppet'
require 'puppet_x/galera/mariadb/server'
require 'puppet_x/galera/tuning/bind_address'
require_relative '../rig/rig'

RSpec.describe PuppetX::Galera::Tuning::BindAddress do
  folder = '/etc/mysql/mariadb.conf.d'
  earlier, ours, later = %w[60-site 85-plan 90-site].map { |name| "#{folder}/#{name}.cnf" }
  # The examples write the plan's line themselves, so their servers start without the module's file.
  line = 'bind-address             = 0.0.0.0'

  define_method(:address) { described_class.new(PuppetX::Galera::Server.new, ours) }

  def write(file, *lines)
    File.write(file, ['[mysqld]', *lines, ''].join("\n"))
  end

  before(:context) do
    File.write('/usr/bin/systemctl', "#!/bin/sh\n# A fake: there is no systemd.\n", perm: 0o755)
    File.write('/etc/hosts', "127.0.1.1 db1\n192.0.2.1 db1.private\n", mode: 'a')
    system('ip address add 192.0.2.1/32 dev lo', exception: true)
  end

  after do
    @server&.stop('KILL')
    FileUtils.rm_f([earlier, ours, later])
  end

  it("opens all addresses over the package's loopback") { expect(address.stays?(answers: false)).to be(false) }

  { '192.0.2.1' => true, '"192.0.2.1" # private' => true, '2001:db8::1' => true, '127.0.0.1,192.0.2.1' => true,
    'db1.private' => true, 'unknown.invalid' => true, '*' => true, '::' => true, '0.0.0.0' => false, '::1' => false,
    'localhost' => false, 'db1' => false, '127.0.0.1,::1' => false, '' => false }.each do |value, stays|
    it "#{stays ? 'leaves' : 'replaces'} bind_address = #{value} of a new member" do
      write(earlier, "bind_address = #{value}")
      expect(address.stays?(answers: false)).to be(stays)
    end
  end

  it "does not take an address of override_options for the site's, nor let it displace the site's" do
    write(ours, 'bind-address = 192.0.2.1')
    expect(address.stays?(answers: false)).to be(false)
    write(earlier, 'bind-address = 192.0.2.1')
    write(ours, 'bind-address = 127.0.0.1')
    expect(address.stays?(answers: false)).to be(true)
  end

  it 'keeps all addresses on a member that already listens on them, and names the line without effect' do
    write(earlier, 'bind-address = 192.0.2.1')
    write(ours, line)
    @server = Rig.server(release: Rig::ALONE)
    expect([address.stays?(answers: true), address.overridden]).to eq([false, '192.0.2.1'])
    write(ours, line, 'bind-address = 192.0.2.1')
    expect(address.overridden).to be_nil
  end

  it "gives the site's address back to a member that has not restarted since its adoption" do
    write(earlier, 'bind-address = 192.0.2.1')
    @server = Rig.server(release: Rig::ALONE)
    write(ours, line)
    expect(address.stays?(answers: true)).to be(true)
  end

  it 'does not call a file overridden that is read later' do
    write(ours, line)
    write(later, 'bind-address = 192.0.2.1')
    expect(address.overridden).to be_nil
  end
end
