# frozen_string_literal: true

# outside_client.rb SETTINGS
#
# It prints what happens as JSON lines until its input ends. SETTINGS is a JSON object, and each key is optional:
#   overview   a URL, from which it reads the cluster's health once a second
#   members    addresses, to each of which it writes once a second, with an ordinary account on a new connection
#   proxy      the same for the address of a proxy
#   pools      by name, the address to which a client keeps its connections, with its driver's defaults
#   sessions   a name, an address and a port, on each of which a client keeps one session, and reads once a second
#   peak       addresses, to each of which 40 clients send slow statements
#   ca         the file with which all clients verify the server

require 'benchmark'
require 'json'
require 'mysql2'
require 'net/http'

TIMEOUT = 3
STATUS = "(SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'wsrep_%s')"
STATE = "SELECT @@hostname AS member, #{STATUS % 'cluster_conf_id'} AS view, " \
        "NOT @@read_only AND #{STATUS % 'local_state_comment'} = 'Synced' AS fit"
SETTINGS = JSON.parse(ARGV.first)

def health(url)
  body = Net::HTTP.start(url.host, url.port, nil, read_timeout: TIMEOUT) { |http| http.get(url.path).body }
  { health: JSON.parse(body).dig('clusters', 0, 'health') }
rescue SystemCallError, IOError, Timeout::Error, JSON::ParserError => e
  { health: nil, reason: e.message }
end

def connect(address, **options)
  options.update(sslca: SETTINGS['ca'], sslverify: true) if SETTINGS['ca']
  Mysql2::Client.new(host: address, username: 'outside', password: 'Of-the-lab-1', database: 'outside', **options)
end

def write(address)
  client = connect(address, connect_timeout: TIMEOUT, read_timeout: TIMEOUT, write_timeout: TIMEOUT)
  client.query("REPLACE INTO writes VALUES ('#{address}', #{Time.now.to_f})")
  { wrote: address }
rescue Mysql2::Error => e
  { error: "#{address}: #{e.message}" }
ensure
  client&.close
end

# It holds the lock of its own row for a while, and reads what it has committed on its other connection.
def order(name, address, pool)
  pool << connect(address) while pool.size < 2
  writer, reader = pool.rotate!
  writer.query('BEGIN')
  writer.query("INSERT INTO writes VALUES ('#{name}', 0) ON DUPLICATE KEY UPDATE at = at + 1")
  event = { interrupted: true }
  sleep rand(0.5..1.5)
  writer.query("INSERT INTO orders VALUES (#{id = rand(2**62)})")
  writer.query('COMMIT')
  event = { committed: id }
  event.merge(stale: reader.query("SELECT 1 FROM orders WHERE id = #{id}").none?)
rescue Mysql2::Error => e
  pool.each(&:close).clear
  event.to_h.merge(error: e.message)
end

def read_state(address, port, kept)
  kept[:client] ||= connect(address, port: port)
  row = kept[:client].query(STATE).first
  { member: kept[:member] = row['member'], view: row['view'], fit: row['fit'] == 1 }
rescue Mysql2::Error => e
  kept.delete(:client)&.close
  { member: kept.delete(:member), error: e.message }
end

# SLEEP and a small thread pool stand in for busy processors.
def burden(address, kept)
  seconds = rand(2.0..3.0)
  { queued: Benchmark.realtime { (kept[:client] ||= connect(address)).query("DO SLEEP(#{seconds})") } - seconds }
rescue Mysql2::Error => e
  kept.delete(:client)&.close
  sleep 1
  { error: e.message }
end

def repeat(pause = 1.0..1.0)
  Thread.new do
    loop do
      event = yield.merge(at: Process.clock_gettime(Process::CLOCK_MONOTONIC), time: Time.now.strftime('%T'))
      $stdout.syswrite("#{JSON.generate(event)}\n")
      sleep rand(pause)
    end
  end
end

Thread.abort_on_exception = true
repeat { health(URI(SETTINGS['overview'])) } if SETTINGS['overview']
repeat { write(SETTINGS['proxy']).merge(proxied: true) } if SETTINGS['proxy']
SETTINGS['members']&.each { |address| repeat { write(address) } }
SETTINGS['pools']&.each do |name, address|
  pool = []
  repeat(0.02..0.2) { order(name, address, pool).merge(pool: name) }
end
SETTINGS['sessions']&.each do |name, address, port|
  kept = {}
  repeat { read_state(address, port, kept).merge(session: name) }
end
SETTINGS['peak']&.cycle(40) do |address|
  kept = {}
  repeat(0..0) { burden(address, kept) }
end
$stdin.read
exit!(0) # a thread may wait for a frozen server
