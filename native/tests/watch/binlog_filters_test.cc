#include "watch/writer/binlog_filters.h"

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

TEST(BinlogFilters, FollowTheRulesOfTheServer) {
  EXPECT_FALSE(filters_schema({"mariadbd", "--binlog_format=ROW", "--replicate-ignore-db=mysql"}, "mysql"));
  EXPECT_TRUE(filters_schema({"--binlog_ignore_db=mysql"}, "mysql"));
  EXPECT_TRUE(filters_schema({"--loose_binlog-do-db=shop"}, "mysql"));
  EXPECT_FALSE(filters_schema({"--binlog-do-db=shop", "--binlog-do-db=mysql", "--binlog-ignore-db=mysql"}, "mysql"));
}

}  // namespace
}  // namespace plan::watch
