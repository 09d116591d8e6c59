#include <gmock/gmock.h>

#include "datadir/grastate.h"
#include "datadir/options.h"
#include "datadir/view.h"

namespace plan::datadir {
namespace {

using testing::AnyOf;
using testing::ElementsAre;

TEST(Grastate, NeverHasAnotherPositionWhenItIsTruncated) {
  const std::string uuid = "e3c2ec68-e68e-11f1-bda3-a7f5841afcbc", text = new_grastate(uuid, 1234);
  for (std::size_t size = 0; size < text.size(); ++size) {
    const Grastate state = parse_grastate(text.substr(0, size));
    EXPECT_EQ(state.uuid.value_or(uuid), uuid);
    EXPECT_THAT(state.seqno, AnyOf(-1, 1234)) << size;
    EXPECT_FALSE(state.safe_to_bootstrap);
  }
  EXPECT_EQ(parse_grastate(text).seqno, 1234);
}

TEST(View, NamesAServerTheSameAfterACrash) {
  const View view =
      parse_view("my_uuid: a-b-c-0002-e\n#vwbeg\nmember: f-g-h-0001-j 0\nmember: a-b-c-0001-e 0\n#vwend\n");
  EXPECT_EQ(companions(view), (std::vector<std::string>{"a-b-c-e", "f-g-h-j"}));
}

TEST(Options, KeepTheSpacesInValues) {
  EXPECT_THAT(split_printed_defaults("mariadbd would have been started with:\n--datadir=/my data--1 --skip-ssl \n"),
              ElementsAre("--datadir=/my data--1", "--skip-ssl"));
  EXPECT_THAT(split_printed_defaults("mariadbd would have been started with:\n\n"), ElementsAre());
}

TEST(Options, HaveTheLastValueInAnySpelling) {
  EXPECT_EQ(last_value({"--log_tc=a", "--Loose-LOG-tc=b", "--log-tc-size=1"}, "log_tc"), "b");
  EXPECT_EQ(last_value({"--log_tc=a", "--log_tc="}, "log_tc"), std::nullopt);
  EXPECT_EQ(last_value({"--wsrep_cluster_addr=a"}, "wsrep_cluster_address", "wsrep_cluster_a"), "a");
}

}  // namespace
}  // namespace plan::datadir
