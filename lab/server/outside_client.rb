# frozen_string_literal: true

# outside_client.rb OVERVIEW_URL PROXY ADDRESS...
#
# Once a second it reads the cluster's health, and writes through the proxy and to each member, with an ordinary
# account on a new connection. It prints what happens as JSON lines until its input ends.

require 'json'
require 'mysql2'
require 'net/http'

TIMEOUT = 3

def health(url)
  body = Net::HTTP.start(url.host, url.port, nil, read_timeout: TIMEOUT) { |http| http.get(url.path).body }
  { health: JSON.parse(body).dig('clusters', 0, 'health') }
rescue SystemCallError, IOError, Timeout::Error, JSON::ParserError => e
  { health: nil, reason: e.message }
end

def write(address)
  client = Mysql2::Client.new(host: address, username: 'outside', password: 'outside',
                              connect_timeout: TIMEOUT, read_timeout: TIMEOUT, write_timeout: TIMEOUT)
  client.query("REPLACE INTO outside.writes VALUES ('#{address}', #{Time.now.to_f})")
  { wrote: address }
rescue Mysql2::Error => e
  { error: "#{address}: #{e.message}" }
ensure
  client&.close
end

def repeat
  Thread.new do
    loop do
      event = yield.merge(at: Process.clock_gettime(Process::CLOCK_MONOTONIC), time: Time.now.strftime('%T'))
      $stdout.syswrite("#{JSON.generate(event)}\n")
      sleep 1
    end
  end
end

Thread.abort_on_exception = true
url, proxy, *addresses = ARGV
repeat { health(URI(url)) }
repeat { write(proxy).merge(proxied: true) }
addresses.each { |address| repeat { write(address) } }
$stdin.read
exit!(0) # a thread may wait for a frozen server
