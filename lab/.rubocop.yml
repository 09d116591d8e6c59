# For the lab and the benchmarks. Some of their programs run in the lab's machines, with the Ruby of Debian 11 and later.
inherit_from: ../.rubocop_exempt.yml

AllCops:
  TargetRubyVersion: 2.7
  NewCops: enable
  SuggestExtensions: false

Layout/LineLength:
  Max: 120
Metrics/MethodLength:
  Max: 25
Metrics/AbcSize:
  Max: 30
Metrics/CyclomaticComplexity:
  Max: 10
Metrics/PerceivedComplexity:
  Max: 10
Metrics/ClassLength:
  Max: 250
Metrics/ModuleLength:
  Max: 250
Metrics/BlockLength:
  Exclude:
    - 'lib/lab/scenarios/*'
    - 'spec/*'
Metrics/ParameterLists:
  Max: 6
Style/FormatStringToken:
  EnforcedStyle: annotated
  MaxUnannotatedPlaceholdersAllowed: 5
