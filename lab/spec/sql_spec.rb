# frozen_string_literal: true

require_relative 'spec_helper'
require_relative '../lib/lab/clients/sql'

RSpec.describe Lab::Sql do
  # As the kernel lists them: flags, type, state, inode, path.
  listening = '0000000000000000: 00000002 00000000 00010000 0001 01 27611 %s'
  connected = '0000000000000000: 00000003 00000000 00000000 0001 03 27612 %s'

  # The path to which SQL goes where these sockets are.
  def asked(*sockets)
    allow(File).to receive(:read).with('/proc/42/net/unix').and_return("#{sockets.join("\n")}\n")
    allow(Mysql2::Client).to receive(:new) { |options| raise Mysql2::Error, "asked #{options[:socket]}" }
    described_class.new(instance_double(Lab::Machine, name: 'db1', leader: 42)).query('SELECT 1')
  rescue Lab::Error => e
    e.message
  end

  it 'asks the server where it listens, whatever its system and settings are' do
    others = [format(listening, '/run/systemd/private'), format(connected, '/run/mysqld/mysqld.sock')]
    expect(asked(*others,
                 format(listening, '/var/lib/mysql/own.sock'))).to eq('db1: asked /proc/42/root/var/lib/mysql/own.sock')
    expect(asked(*others)).to eq('db1: no database server listens')
  end

  it 'asks it on its own machine where the path leads over a link' do
    expect(asked(format(listening, '/var/run/mysqld/mysqld.sock')))
      .to eq('db1: asked /proc/42/root/run/mysqld/mysqld.sock')
  end
end
