---
inherit_from: .rubocop_exempt.yml

AllCops:
  TargetRubyVersion: 2.7
  NewCops: enable
  SuggestExtensions: false
  Exclude:
    - 'build/**/*'
    - 'pkg/**/*'
    - 'vendor/**/*'
    - 'examples/production/Puppetfile' # for r10k
    - 'lab/el9-imitation/*.spec' # for rpmbuild

Layout/LineLength:
  Max: 120

# A screenful is the limit, as for C++.
Metrics/MethodLength:
  Max: 30
Metrics/AbcSize:
  Max: 40
Metrics/CyclomaticComplexity:
  Max: 10
Metrics/PerceivedComplexity:
  Max: 10
Metrics/ClassLength:
  Max: 300
Metrics/ModuleLength:
  Max: 300

# Types and specs are declarations: one long block is their form.
Metrics/BlockLength:
  Exclude:
    - 'lib/puppet/type/*.rb'
    - 'lib/puppet/provider/**/*.rb'
    - 'lib/puppet/functions/**/*.rb'
    - 'lib/puppet/face/*.rb'
    - 'lib/puppet_x/galera/cli/actions/*.rb'
    - 'native/tests/**/*_spec.rb'
    - 'spec/**/*.rb'

# Every class of lib/puppet is a call of Puppet's own constructors; the comment is in its @doc or desc.
Style/Documentation:
  Exclude:
    - 'lib/puppet/**/*'
    - 'spec/**/*'

# Values of Puppet's types are the symbols :true and :false.
Lint/BooleanSymbol:
  Exclude:
    - 'lib/puppet/**/*'
    - 'spec/**/*'

# Regexps are frozen in every Ruby that is supported in earnest (3.0 and newer).
Style/MutableConstant:
  EnforcedStyle: literals
