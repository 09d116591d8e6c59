# frozen_string_literal: true

require 'spec_helper'
require 'puppet_x/galera/mariadb/option'

RSpec.describe PuppetX::Galera::Option do
  # name, stem, value, loose?, off?
  { '--datadir=/a=b' => ['datadir', 'datadir', '/a=b', false, false],
    '--Loose-loose_Log-Bin=' => ['log_bin', 'log_bin', '', true, false],
    '--loose-skip-log-error' => ['skip_log_error', 'log_error', nil, true, true],
    'maximum-max_connections # at most' => ['maximum_max_connections', 'max_connections', nil, false, false] }
    .each do |text, parts|
    it "reads #{text}" do
      option = described_class.new(text)
      expect([option.name, option.stem, option.value, option.loose?, option.off?]).to eq(parts)
    end
  end

  { '--skip-ssl' => true, '--loose-disable-ssl' => true, '--ssl=OFF' => true, '--ssl=False' => true, '--ssl=0' => true,
    '--ssl' => false, '--ssl=ON' => false, '--ssl=10' => false }.each do |text, off|
    it "takes #{text} as turned #{off ? 'off' : 'on'}" do
      expect(described_class.new(text).turned_off?).to be(off)
    end
  end

  it 'lets a server find a setting that has the prefix loose' do
    require 'puppet_x/galera/mariadb/server'
    command = instance_double(PuppetX::Galera::ServerCommand, options: %w[--datadir=/old --loose-datadir=/new])
    expect(PuppetX::Galera::Server.new(command: command).datadir).to eq('/new')
  end
end
