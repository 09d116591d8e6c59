# The libcurl that is linked into the extension is our own minimal static one (tools/build-libcurl), so that members need
# no package for it; where it was not built, a development tree makes do with the system's.
find_package(CURL CONFIG QUIET PATHS ${PLAN_DEPS}/libcurl NO_DEFAULT_PATH)
if(NOT CURL_FOUND)
  message(STATUS "libcurl: build/deps/libcurl is not there (tools/build-libcurl makes it); using the system's")
  find_package(CURL REQUIRED)
endif()
find_package(OpenSSL REQUIRED)
# Apart, for the orchestrator, which needs no client.
plan_layer(certificates SOURCES credentials.cc file_stamp.cc pem.cc trust.cc DEPENDS base SYSTEM OpenSSL::Crypto)
plan_layer(transport SOURCES client.cc errors.cc failover_client.cc fork_guard.cc plain_http.cc store_record.cc
  DEPENDS certificates SYSTEM CURL::libcurl OpenSSL::SSL Threads::Threads)
