#include "orchestrator/store/contents.h"

#include <chrono>
#include <random>
#include <tuple>

#include <absl/strings/str_cat.h>

namespace plan::orchestrator {

std::string random_id() {
  std::random_device source;
  std::string id;
  for (int i = 0; i < 4; ++i) absl::StrAppend(&id, absl::Hex(source(), absl::kZeroPad8));
  return id;
}

Birth new_birth() {
  const auto now = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
  return {random_id(), static_cast<std::uint64_t>(now.time_since_epoch().count())};
}

Transaction transaction_with(const Contents& contents) {
  Transaction transaction;
  transaction.epoch = contents.epoch;
  transaction.declarations = contents.declarations;
  transaction.processes = contents.processes;
  transaction.conversations = contents.conversations;
  transaction.receipts = contents.receipts;
  transaction.messages = contents.messages;
  transaction.dead_letters = contents.dead_letters;
  transaction.events = contents.events;
  return transaction;
}

Status check_copy(const Contents& original, const Contents& copy) {
  const auto all = [](const Contents& of) {
    return std::tie(of.store_id, of.epoch, of.declarations, of.processes, of.conversations, of.receipts, of.messages,
                    of.dead_letters, of.events);
  };
  if (all(original) == all(copy)) return Done{};
  return Error{"store.damaged", "the copy of the store differs from the original, and was discarded"};
}

}  // namespace plan::orchestrator
