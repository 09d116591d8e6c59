plan_apart(plan_world.cc)

plan_layer(explore
  SOURCES canonical.cc plan_world.cc remains.cc search.cc seen.cc
  DEPENDS base diagnostics values engine trial)
