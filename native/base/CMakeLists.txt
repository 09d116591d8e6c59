plan_layer(base SOURCES assert.cc duration.cc printable.cc)
