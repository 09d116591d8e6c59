// What happened to a cluster, for people: its last entries. What is followed gets an entry when it is no longer what it was.
// Something that changes to and fro gets kAtOnce entries, then one in kPause, which says how many changes it stands for.
#pragma once

#include <chrono>
#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <string>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "base/result.h"
#include "engine/engine.h"
#include "orchestrator/store/store.h"

namespace plan::orchestrator {

// At most so many bytes of it, and no half characters.
[[nodiscard]] std::string clipped(std::string text, std::size_t bytes);

class Timeline {
 public:
  static constexpr std::size_t kKept = 1000;                       // commands, and as many other entries
  static constexpr std::size_t kTextBytes = 500;
  static constexpr int kAtOnce = 150;                              // of each member, and of the cluster itself; a restart takes ten
  static constexpr std::chrono::milliseconds kPause = std::chrono::minutes(5);
  static constexpr std::chrono::seconds kBrief{10};

  struct Subject {
    std::string certname;            // "": the cluster itself
    std::string resource;
    std::string aspect;
    friend auto operator<=>(const Subject&, const Subject&) = default;
  };
  struct Known {
    std::string is;
    std::uint64_t untold = 0;        // changes that no entry stands for yet
  };

  // From the store, in the order of their ids. Error store.damaged.
  [[nodiscard]] Status restore(const StoredEvent& row);

  // An operator's command. `fields` say the same as the text, for programs.
  void add(const std::string& text, engine::Instant now, boost::json::object fields = {});
  // An entry when it is something else than before; "" is none, but what comes next is one.
  void follow(const Subject& subject, const std::string& is, engine::Instant now, boost::json::object fields = {});
  // The same, but only if nothing else is followed for kBrief: a state that passes by itself gets no entry.
  void follow_if_lasting(const Subject& subject, const std::string& is, engine::Instant now, boost::json::object fields = {});
  // An entry that no later one displaces until unpin(). Each does nothing if the subject is in that state already.
  void pin(const Subject& subject, const std::string& text, engine::Instant now);
  void unpin(const Subject& subject, const std::string& text, engine::Instant now);
  [[nodiscard]] const std::map<Subject, std::uint64_t>& pinned() const { return pinned_; }
  void assume(const Subject& subject, const std::string& is) { known_[subject] = {is}; }   // no entry
  [[nodiscard]] const std::map<Subject, Known>& known() const { return known_; }
  [[nodiscard]] bool behind() const;                               // changes wait for an entry

  [[nodiscard]] bool staged() const { return stored_ < next_; }
  void stage(const std::string& process, Transaction& transaction) const;
  void committed();
  [[nodiscard]] boost::json::array describe() const;               // the newest first

 private:
  struct Entry {
    std::uint64_t id = 0;
    std::int64_t at_ms = 0;
    Subject subject;
    std::string text;
    std::uint64_t changes = 1;       // that it stands for
    boost::json::object fields = {};
    std::uint64_t row = 0;           // its id in the store
  };
  void append(Entry entry);
  void keep(Entry entry);
  [[nodiscard]] bool may_speak_of(const std::string& certname, engine::Instant now);

  std::deque<Entry> entries_;
  std::size_t commands_ = 0;         // among them
  std::map<Subject, Known> known_;
  std::map<Subject, std::uint64_t> pinned_;                        // the entry's id; at most half of kKept
  std::map<Subject, engine::Instant> unsettled_;                   // since when follow_if_lasting holds an entry back
  std::map<std::string, engine::Instant> spent_until_;             // by certname
  std::uint64_t next_ = 1;           // id
  std::uint64_t stored_ = 1;         // entries below it are in the store
  std::uint64_t past_ = 0;           // those up to it are to go from there
};

}  // namespace plan::orchestrator
