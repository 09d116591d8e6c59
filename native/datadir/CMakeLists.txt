plan_layer(datadir
  SOURCES classify.cc coordinator_log.cc data_files.cc directory.cc gcache_file.cc grastate.cc lasting_settings.cc
          listener.cc marks.cc options.cc position.cc server_program.cc system_tables.cc view.cc
  DEPENDS base)
