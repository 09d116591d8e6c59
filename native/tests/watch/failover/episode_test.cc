#include "watch/failover/episode.h"

#include <algorithm>
#include <random>
#include <vector>

#include <gtest/gtest.h>

namespace plan::watch {
namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;
using Statements = std::map<std::string, Statement>;
using Peers = std::set<std::string>;

constexpr ViewMark kThree{.id = 7, .size = 3, .weight = 3};
const Statement kDead{Statement::Kind::dead};

Statement vote_for(Peers dead, std::int64_t view = kThree.id, std::int64_t segment = 0, std::int64_t weight = 1) {
  return {Statement::Kind::vote, {view, segment, weight, std::move(dead)}};
}

// This member is a, and the link to c has closed.
class EpisodeOfThree : public testing::Test {
 protected:
  Episode::Decision step(Statements statements = {}, milliseconds later = 40ms) {
    return episode_.step({now_ += later, links_, server_, std::move(statements)});
  }

  void shorten() { ASSERT_EQ(step({{"c", kDead}, {"b", vote_for({"c"})}}).timers, Timers::short_suspect); }

  Episode::Time now_{};
  Silences links_{{"b", 10ms}};
  std::optional<Episode::ServerStatus> server_{{kThree}};
  Episode episode_{{.view = kThree, .peers = {"b", "c"}, .weight = 1}, now_};
};

TEST_F(EpisodeOfThree, VotesThenShortensThenRestoresAtTheNewView) {
  const auto first = step({{"c", kDead}});
  EXPECT_EQ(first.timers, Timers::quick_pace);
  EXPECT_EQ(first.vote, vote_for({"c"}).vote);
  EXPECT_EQ(first.ask, Peers{"b"});
  EXPECT_EQ(step({{"b", vote_for({"c"})}}).timers, Timers::short_suspect);
  server_->view.weight = 2;
  EXPECT_EQ(step().timers, Timers::usual);
}

TEST_F(EpisodeOfThree, TheVotesOfOthersProveNoDeath) {
  EXPECT_EQ(step({{"b", vote_for({"c"})}}).timers, Timers::quick_pace);
}

TEST_F(EpisodeOfThree, OnlyAnEqualVoteCounts) {
  step({{"c", kDead}});
  for (const Statement& other : {Statement{}, vote_for({"a"}), vote_for({"c", "d"}), vote_for({"c"}, kThree.id - 1),
                                 vote_for({"c"}, kThree.id, 1)}) {
    EXPECT_EQ(step({{"b", other}}).timers, Timers::quick_pace) << write_statement(other);
  }
}

TEST_F(EpisodeOfThree, SurvivorsWithoutTheQuorumDoNotHurry) {
  EXPECT_EQ(step({{"c", kDead}, {"b", vote_for({"c"}, kThree.id, 0, 0)}}).timers, Timers::quick_pace);
}

TEST_F(EpisodeOfThree, APeerThatStillSendsIsNotDead) {
  links_["c"] = 50ms;
  EXPECT_EQ(step({{"c", kDead}, {"b", vote_for({"c"})}}).timers, Timers::quick_pace);
  links_["c"] = 300ms;
  EXPECT_EQ(step().timers, Timers::short_suspect);
}

TEST_F(EpisodeOfThree, ALateSurvivorGetsTheUsualTimeoutAndTimeForItsJoinMessage) {
  shorten();
  links_["b"] = 300ms;
  EXPECT_EQ(step().timers, Timers::quick_pace);
  links_["b"] = 0ms;
  server_->is_gathering = true;
  EXPECT_EQ(step({}, 300ms).timers, Timers::quick_pace);
  EXPECT_EQ(step().timers, Timers::short_suspect);
}

TEST_F(EpisodeOfThree, ItsOwnSilentServerGetsTheUsualTimeout) {
  shorten();
  server_.reset();
  EXPECT_EQ(step().timers, Timers::quick_pace);
}

TEST_F(EpisodeOfThree, StopsWaitingForASurvivorThatHasDiedMeanwhile) {
  shorten();
  links_.clear();
  EXPECT_EQ(step().ask, Peers{"b"});
  EXPECT_EQ(step({{"b", kDead}}).timers, Timers::short_inactive);
}

TEST_F(EpisodeOfThree, LeavesTwoDeathsAtOnceToGalera) {
  links_.clear();
  EXPECT_EQ(step({{"b", kDead}, {"c", kDead}}).timers, Timers::quick_pace);
}

TEST(Statement, SurvivesTheWayToAnotherWatcher) {
  for (const Statement& one : {Statement{}, kDead, vote_for({"10.0.0.1", "fd00::2"}, 9, 2, 0)}) {
    EXPECT_EQ(read_statement(write_statement(one)), one);
  }
  for (const char* other : {"", "writer/keep", "deadly", "vote 1 2", "vote 1 0 256 a", "vote 1 0 -1 a", "veto 1 0 1"}) {
    EXPECT_EQ(read_statement(other), Statement{}) << other;
  }
}

// Three to five watchers begin at random moments, lose answers, and see late links. Their view never changes.
class RandomEpisodes {
 public:
  explicit RandomEpisodes(unsigned seed) : random_(seed), members_(3 + seed % 3) {
    for (Member& one : members_) {
      one.name = std::to_string(view_.size++);
      view_.weight += one.weight = below(4);
      if (one.name == "0" || below(5) == 0) one.dies = milliseconds(one.name == "0" ? 0 : below(2000));
      one.begins = milliseconds(below(2) == 0 ? below(100) : below(4000));
    }
  }

  // Returns in how many steps a timeout was short.
  int play() {
    int shortened = 0;
    for (; now_ < 10s; now_ += 40ms) {
      for (Member& one : members_) step(one);
      for (const Member& one : members_) shortened += check(one) ? 1 : 0;
    }
    for (const Member& one : members_) EXPECT_TRUE(is_dead(one) || one.decision.timers == Timers::usual);
    return shortened;
  }

 private:
  struct Member {
    std::string name;
    std::int64_t weight = 0;
    milliseconds dies = 1h, begins{};
    std::optional<Episode> episode;
    Silences links;
    Episode::Decision decision;
  };

  int below(int limit) { return std::uniform_int_distribution(0, limit - 1)(random_); }
  [[nodiscard]] bool is_dead(const Member& one) const { return now_ >= one.dies; }

  void step(Member& self) {
    if (is_dead(self) || now_ < self.begins) return;
    Statements statements{{"0", kDead}};
    Peers peers;
    self.links.clear();
    for (const Member& peer : members_) {
      if (&peer == &self) continue;
      peers.insert(peer.name);
      if (!is_dead(peer)) self.links[peer.name] = milliseconds(below(20) == 0 ? below(900) : below(100));
      if (!self.decision.ask.contains(peer.name) || below(4) == 0) continue;
      if (is_dead(peer))
        statements[peer.name] = kDead;
      else if (peer.decision.vote)
        statements[peer.name] = {Statement::Kind::vote, *peer.decision.vote};
    }
    if (!self.episode) self.episode.emplace(Episode::Setting{view_, peers, 0, self.weight}, Episode::Time(now_));
    self.decision = self.episode->step({Episode::Time(now_), self.links, {{view_, below(2) == 0}}, statements});
  }

  bool check(const Member& self) {
    if (is_dead(self) || self.decision.timers < Timers::short_suspect) return false;
    EXPECT_TRUE(self.decision.ask.empty());
    std::int64_t weight = self.weight;
    for (const Member& peer : members_) {
      if (&peer == &self || is_dead(peer)) continue;
      weight += peer.weight;
      EXPECT_EQ(self.decision.timers, Timers::short_suspect) << "although " << peer.name << " lives";
      EXPECT_NE(peer.decision.timers, Timers::usual) << peer.name << " has the usual pace";
      EXPECT_LT(self.links.at(peer.name), Episode::kLate);
    }
    EXPECT_TRUE(self.decision.timers == Timers::short_inactive || 2 * weight > view_.weight);
    return true;
  }

  std::mt19937 random_;
  std::vector<Member> members_;
  ViewMark view_;
  milliseconds now_{};
};

TEST(Episode, ATimeoutIsShortOnlyWhileAllSurvivorsAreQuickAndHaveTheQuorum) {
  int with_short_timeouts = 0;
  for (unsigned seed = 0; seed < 600 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    with_short_timeouts += RandomEpisodes(seed).play() > 0 ? 1 : 0;
  }
  EXPECT_GT(with_short_timeouts, 100);
}

}  // namespace
}  // namespace plan::watch
