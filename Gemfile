# frozen_string_literal: true

# For the specs. The module itself needs no gem, and tools/test-on runs the specs with other versions of Puppet.
source 'https://rubygems.org'

gem 'minitest', '~> 5.17'
gem 'multi_json', '~> 1.15.0' # 1.19 fails when Puppet 7 renders a catalog
gem 'openapi_first', '~> 1.4.3' # the last for Ruby 3.1
gem 'puppet', '~> 7.23'
gem 'rake', '~> 13.0'
gem 'rspec', '~> 3.12'
gem 'rspec-puppet', '~> 4.0'
gem 'rspec-puppet-facts', '~> 5.4'
gem 'selenium-webdriver', '~> 4.4.0'
gem 'webrick', '~> 1.8'
