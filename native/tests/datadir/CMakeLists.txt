plan_test(datadir SOURCES gcache_file_test.cc parsers_test.cc DEPENDS datadir)
