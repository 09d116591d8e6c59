# frozen_string_literal: true

# For the tests, the linters, the lab and the benchmarks. The module itself needs no gem, and runs in the Ruby of the
# agent; tools/test-on runs its specs with those versions of Puppet and Ruby.
source 'https://rubygems.org'

ruby '~> 4.0'

gem 'benchmark', '~> 0.5'
gem 'fiddle', '~> 1.1'
gem 'mysql2', '~> 0.5'

group :test do
  gem 'activerecord', '~> 8.1'
  gem 'minitest', '~> 6.1'
  gem 'openapi_first', '~> 4.2'
  gem 'openvox', '~> 9.6'
  gem 'rake', '~> 13.4'
  gem 'rexml', '~> 3.4'
  gem 'rspec', '~> 3.13'
  gem 'rspec-puppet', '~> 6.0'
  gem 'rspec-puppet-facts', '~> 6.3'
  gem 'selenium-webdriver', '~> 4.55'
  gem 'syslog', '~> 0.4'
  gem 'webrick', '~> 1.9'
end

group :lint do
  gem 'metadata-json-lint', '~> 5.1'
  gem 'openvox-strings', '~> 7.2'
  gem 'puppet-lint', '~> 5.1'
  gem 'rubocop', '~> 1.93'
  gem 'steep', '~> 2.1'
end
