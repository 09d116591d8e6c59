---
# Faults of the module that `lab/outages --pairs` finds, and that are not fixed yet. A pair that matches `pairs` and breaks
# only these `rules` counts as known. If the `example` passes, it counts as failed until its entry is removed.
- fault: without the repository, the fence keeps a member from rejoining a cluster that serves
  example: unmounted_repository+static_setting
  pairs: '*_repository+{static_setting,rolling_restart,rebuild,writer_killed,*_loses_power}'
  rules: [members]
