#!/usr/bin/env ruby
# frozen_string_literal: true

# Writes resource_types.def from the newest Puppet that the module supports:
#
#   ruby -rset -I PUPPET/lib resource_types.rb > resource_types.def

require 'puppet'

# Types that only Puppet itself makes.
HIDDEN = %i[component stage whit].freeze
# They came with Puppet 5, and are in modules of their own that agents have.
IN_MODULES = %i[
  augeas cron host mount scheduled_task selboolean selmodule ssh_authorized_key sshkey yumrepo zfs zone zpool
].freeze

puts "// PLAN_RESOURCE_TYPE(name, attributes): Puppet's own types; empty: its attributes are not known. Written by",
     '// resource_types.rb.'
Puppet::Type.loadall
known = []
Puppet::Type.eachtype { |type| known << type unless HIDDEN.include?(type.name) || IN_MODULES.include?(type.name) }
known.sort_by(&:name).each do |type|
  attributes = type.allattrs.reject { |name| Puppet::Type.metaparam?(name) }.sort
  lines = attributes.join(' ').scan(/\S.{0,90}(?:\s|\z)/).map { |line| %("#{line}") }
  puts %(PLAN_RESOURCE_TYPE("#{type.name}", #{lines.join("\n                   ")}))
end
IN_MODULES.each { |name| puts %(PLAN_RESOURCE_TYPE("#{name}", "")) }
puts %(// PLAN_METAPARAMETERS(names): what every resource takes)
puts %(PLAN_METAPARAMETERS("#{Puppet::Type.metaparams.sort.join(' ')}"))
