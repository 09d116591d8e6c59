plan_layer(base SOURCES assert.cc duration.cc percent.cc printable.cc)
