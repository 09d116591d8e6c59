# frozen_string_literal: true

# tools/with-mariadb debian12 ruby -r rspec/autorun spec/client/server_check.rb
require 'puppet'
require_relative '../../lib/puppet_x/galera/mariadb/server'
require_relative '../../lib/puppet_x/galera/mariadb/sessions'
require_relative '../rig/rig'

RSpec.describe "Root's client, with a real server" do
  before(:all) { @server = Rig.server }
  after(:all) { @server&.stop }

  let(:client) { PuppetX::Galera::Server.new.client }

  it 'runs no shell command in its input' do
    ['\! touch /tmp/ran', 'system touch /tmp/ran'].each { |text| client.run(input: "#{text}\n") }
    expect(File).not_to exist('/tmp/ran')
  end

  it 'sends no local file' do
    File.write('/tmp/own', "1\n")
    result = client.run(input: 'USE mysql; CREATE TEMPORARY TABLE t (n INT); ' \
                               "LOAD DATA LOCAL INFILE '/tmp/own' INTO TABLE t")
    expect(result.err).to match(/ERROR (1148|4166)/)
  end

  it 'still takes a compound statement' do
    expect(PuppetX::Galera::Drain::Sessions.new(PuppetX::Galera::Server.new).close_idle(1)).to eq('')
  end
end
