plan_layer(base SOURCES assert.cc duration.cc files.cc percent.cc printable.cc SYSTEM plan_boost plan_abseil)
