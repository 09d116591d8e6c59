plan_apart(rendering.cc)

plan_layer(diagnostics SOURCES sources.cc diagnostic.cc rendering.cc nearest.cc DEPENDS base)
