# frozen_string_literal: true

# Sends requests until a file exists, without repeating any, and prints what it has seen as JSON.
#
#   http_client.rb STOP_FILE URL
require 'json'
require 'net/http'

stop_file, url = ARGV
uri = URI(url)

def request(uri)
  Net::HTTP.start(uri.host, uri.port, nil, max_retries: 0) { |http| http.get('/') }.code
rescue SystemCallError, IOError, Timeout::Error => e
  e.class.name
end

answers = Hash.new(0)
until File.exist?(stop_file)
  answers[request(uri)] += 1
  sleep 0.01
end
puts JSON.generate(answers)
