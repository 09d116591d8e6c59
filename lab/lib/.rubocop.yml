# The lab's library runs only on the host.
inherit_from: ../.rubocop.yml

AllCops:
  TargetRubyVersion: 4.0
