---
inherit_from: ../../../.rubocop.yml

AllCops:
  TargetRubyVersion: 4.0
