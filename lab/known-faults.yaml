---
# Faults of the module that `lab/outages --pairs` finds, and that are not fixed yet. A pair that matches `pairs` and breaks
# only these `rules` counts as known. If the `example` passes, it counts as failed until its entry is removed.
[]
