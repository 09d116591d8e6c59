# frozen_string_literal: true

require 'open3'

RSpec.describe 'the check in templates/galera-haproxy-helper.epp' do
  template = File.read(File.expand_path('../../../templates/galera-haproxy-helper.epp', __dir__))
  script = template.lines.drop(1).join.gsub(/<%=[^%]*%>/, 'value').gsub(%r{(exec )?/usr/sbin/haproxy}, 'fake_haproxy')

  { 'HA-Proxy version 1.8.27' => /needs HAProxy 2.4 or newer, and this host has 1.8/,
    'HA-Proxy version 2.2.9-2+deb11u6' => /this host has 2.2/,
    'HAProxy version 2.4.22' => nil, 'HAProxy version 3.0.5' => nil }.each do |version, refusal|
    it "#{refusal ? 'refuses' : 'takes'} #{version}" do
      fake = "fake_haproxy() { echo '#{version}'; }\n"
      _, error, status = Open3.capture3('sh', '-c', fake + script, '', 'check', 'f')
      expect([status.success?, error]).to match([refusal.nil?, refusal || ''])
    end
  end
end
