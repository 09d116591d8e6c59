# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/refused_settings'

RSpec.describe PuppetX::Galera::RefusedSettings do
  subject(:refused) { described_class.new(directory) }

  let(:directory) { Dir.mktmpdir }

  before { Dir.mkdir(File.join(directory, 'mysql')) }
  after { FileUtils.remove_entry(directory) }

  def said(text)
    "2026-12-22  0:45:11 0 [Warning] Could not open mysql.plugin table\n2026-12-22  0:45:11 0 [ERROR] #{text}\n"
  end

  it 'names a misspelt setting, without its value' do
    expect(refused.in(said("mariadbd: unknown variable 'max_conections=300'")))
      .to eq("unknown variable 'max_conections'")
    expect(refused.in(said("/usr/sbin/mariadbd: unknown option '--no-such'"))).to eq("unknown option '--no-such'")
  end

  it 'finds nothing in warnings' do
    expect(refused.in("0 [Warning] Could not increase number of max_open_files\n")).to be_nil
  end

  it 'leaves the settings of installed plugins alone, and no others' do
    File.binwrite(File.join(directory, 'mysql/plugin.MAD'), "\x03\x00SERVER_AUDIT\x0fserver_audit.so\x00")
    expect(refused.in(said("mariadbd: unknown variable 'server-audit-logging=ON'"))).to be_nil
    text = %w[server_audit_logging=ON foo=secret].map { |one| said("mariadbd: unknown variable '#{one}'") }
    expect(refused.in(text.join)).to eq("unknown variable 'foo'")
  end

  it 'takes every unknown name for one of a plugin where it cannot be read which there are' do
    Dir.mkdir(File.join(directory, 'mysql/plugin.MAD'))
    expect(refused.in(said("mariadbd: unknown variable 'foo=1'"))).to be_nil
  end
end
