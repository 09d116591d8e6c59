# frozen_string_literal: true

require_relative '../../../../../lib/puppet_x/plan/watcher/node_addresses'

RSpec.describe PuppetX::Plan::NodeAddresses do
  def fake_interfaces(interfaces)
    fake = Struct.new(:name, :addr)
    all = interfaces.flat_map { |name, addresses| addresses.map { |one| fake.new(name, Addrinfo.ip(one)) } }
    allow(Socket).to receive(:getifaddrs).and_return([*all, fake.new('tun0', nil)])
  end

  before_move = { 'eth0' => %w[192.0.2.1 192.0.2.2 2001:db8::1], 'eth1' => %w[198.51.100.1] }
  {
    'a new address of its interface' => ['198.51.100.1', { 'eth0' => %w[192.0.2.9], 'eth1' => %w[198.51.100.7] },
                                         '198.51.100.7'],
    'a new address of its IP version' => ['2001:db8::1', { 'eth0' => %w[192.0.2.9 fe80::1 2001:db8::7] },
                                          '2001:db8::7'],
    'itself while the node has it' => ['192.0.2.1', { 'eth0' => %w[192.0.2.9], 'eth1' => %w[192.0.2.1] }, '192.0.2.1'],
    'itself if only older addresses are left' => ['192.0.2.2', { 'eth0' => %w[192.0.2.1] }, '192.0.2.2'],
    'itself while DHCP has not answered' => ['192.0.2.1', { 'eth0' => %w[169.254.3.4] }, '192.0.2.1'],
    'itself without its interface' => ['192.0.2.1', { 'eth1' => %w[192.0.2.9] }, '192.0.2.1'],
    'itself if it is a public address behind NAT' => ['203.0.113.1', { 'eth0' => %w[192.0.2.9] }, '203.0.113.1'],
    'itself if it is a name' => ['db1.example.com', { 'eth0' => %w[192.0.2.9] }, 'db1.example.com']
  }.each do |what, (address, after_move, expected)|
    it "lets a parameter become #{what}" do
      parameters = { 'address' => address, 'size' => 3 }
      fake_interfaces(before_move)
      located = described_class.locate(parameters)
      fake_interfaces(after_move)
      expect(described_class.follow(parameters, located)).to eq('address' => expected, 'size' => 3)
    end
  end
end
