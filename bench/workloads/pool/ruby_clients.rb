# frozen_string_literal: true

# ruby_clients.rb active_record|no_pool|no_pause ADDRESS ADDRESS. See README.md.

require 'json'
require 'mysql2'

LOGIN = { username: 'pooled', database: 'pool' }.freeze

# Connects for each use.
class NoPool
  def initialize(address)
    @address = address
  end

  def borrow
    yield client = connect
  ensure
    client&.close
  end

  def value(client, sql)
    client.query(sql, as: :array)&.first&.first
  end

  def transaction(client)
    client.query('BEGIN')
    yield.tap { client.query('COMMIT') }
  end

  private

  def connect
    Mysql2::Client.new(host: @address, **LOGIN)
  end
end

# Keeps one connection until it fails, as a batch job does.
class KeptConnection < NoPool
  def borrow
    yield @client ||= connect
  rescue Mysql2::Error
    @client&.close
    @client = nil
    raise
  end
end

# The pool of Rails
class ActiveRecordPool
  def initialize(address)
    require 'active_record'
    model = Object.const_set("Proxy#{address.delete('^0-9')}", Class.new(ActiveRecord::Base))
    @pool = model.establish_connection(adapter: 'mysql2', host: address, **LOGIN)
  end

  def borrow(&block)
    @pool.with_connection(&block)
  end

  def value(connection, sql)
    connection.execute(sql)&.first&.first
  end

  def transaction(connection, &block)
    connection.transaction(&block)
  end
end

def place_order(source, connection, event)
  row = rand(1..10)
  event[:step] = 'first'
  source.transaction(connection) do
    event[:member] = source.value(connection, "SELECT @@wsrep_node_name FROM accounts WHERE id = #{row} FOR UPDATE")
    event[:step] = 'later'
    order = source.value(connection, "INSERT INTO orders (account) VALUES (#{row}) RETURNING id")
    source.value(connection, "UPDATE accounts SET orders = orders + 1 WHERE id = #{row}")
    event[:step] = 'commit'
    order
  end
end

def request(writes, reads, event)
  order = writes.borrow { |connection| place_order(writes, connection, event) }
  event[:step] = 'read'
  found = reads.borrow { |connection| reads.value(connection, "SELECT id FROM orders WHERE id = #{order}") }
  event.merge(step: found ? 'done' : 'stale')
rescue StandardError => e
  warn e.message
  event.merge(error: [e, e.cause].grep(Mysql2::Error).first&.error_number)
end

kind, *addresses = ARGV
type = { 'active_record' => ActiveRecordPool, 'no_pool' => NoPool, 'no_pause' => KeptConnection }.fetch(kind)
sources = addresses.map { |address| type.new(address) }
batch = kind == 'no_pause'
(batch ? [0] : [0, 1] * 3).each do |proxy|
  Thread.new do
    loop do
      began = Time.now
      event = request(sources[proxy], sources[batch ? proxy : 1 - proxy], { proxy: proxy, step: 'borrow' })
      $stdout.syswrite("#{JSON.generate(event.merge(at: Time.now.to_f, seconds: Time.now - began))}\n")
      sleep rand(0.0..0.4) unless batch && event[:step] == 'done'
    end
  end
end
$stdin.read
exit!(0) # a thread may wait for the server
