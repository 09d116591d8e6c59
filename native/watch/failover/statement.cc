#include "watch/failover/statement.h"

#include <sstream>

namespace plan::watch {

std::string write_statement(const Statement& statement) {
  if (statement.kind != Statement::Kind::vote) return statement.kind == Statement::Kind::dead ? "dead" : "none";
  const Vote& vote = statement.vote;
  std::ostringstream text;
  text << "vote " << vote.view << ' ' << vote.segment << ' ' << vote.weight;
  for (const std::string& address : vote.dead) text << ' ' << address;
  return text.str();
}

Statement read_statement(const std::string& text) {
  constexpr std::int64_t kMaxWeight = 255;
  if (text == "dead") return {Statement::Kind::dead};
  std::istringstream words(text);
  std::string kind;
  Vote vote;
  if (!(words >> kind >> vote.view >> vote.segment >> vote.weight) || kind != "vote") return {};
  if (vote.weight < 0 || vote.weight > kMaxWeight) return {};
  for (std::string address; words >> address;) vote.dead.insert(address);
  return {Statement::Kind::vote, vote};
}

}  // namespace plan::watch
