// Planned work in a small world: the operator's commands, and the invariants that come with them.
#include <algorithm>
#include <bit>

#include "simulator/small_world.h"

namespace plan::simulator {
namespace {

using Kind = Move::Kind;
using values::HashBuilder;
using values::Value;

const Value* field(const Value* hash, std::string_view name) {
  return hash != nullptr && hash->is(values::Kind::hash) ? hash->as_hash().find(name) : nullptr;
}

Value restore_request(std::uint8_t variant) {
  std::vector<Value> silent;
  for (std::size_t i = 0; i < kMostMembers; ++i) {
    if (Servers::has(variant, i)) silent.push_back(Value::string(Servers::certname(i)));
  }
  return HashBuilder()
      .set("task", Value::string("restore"))
      .set("id", Value::string(std::to_string(variant >> kMostMembers)))
      .set("options", Value::string("{}"))
      .set("unavailable", Value::array({}))
      .set("silent", Value::array(std::move(silent)))
      .build();
}

engine::Ordered command_of(const Move& move) {
  const auto request = [](const char* name, std::string_view text) {
    return HashBuilder().set(name, Value::string(text)).build();
  };
  const std::string member = Servers::certname(move.member);
  if (move.kind == Kind::maintenance) {
    return {"maintenance_requests",
            HashBuilder().set("member", Value::string(member)).set("reason", Value::string("new disks")).build(),
            "operator"};
  }
  if (move.kind == Kind::rebuild) {
    const Value discard = Value::boolean(move.variant != 0);
    return {"rebuild_requests", HashBuilder().set("member", Value::string(member)).set("discard", discard).build(),
            "operator"};
  }
  if (move.kind == Kind::restore_all) return {"job_requests", restore_request(move.variant), "operator"};
  if (move.kind == Kind::cancel_restore) return {"restore_cancellations", Value::boolean(true), "operator"};
  if (move.kind == Kind::end_maintenance) return {"maintenance_requests", request("member", member), "operator"};
  if (move.kind == Kind::restart)
    return {"restart_requests", request("task", move.variant == 0 ? "restart" : "reboot"), "operator"};
  if (move.kind == Kind::cancel_restart) return {"restart_requests", request("task", "cancel"), "operator"};
  return {move.kind == Kind::stop ? "stop_requests" : "starts", Value::boolean(true), "operator"};
}

}  // namespace

// What was ordered can be ended at any time; only new orders count against the bounds.
void SmallWorld::add_commands(const WorldState& state, std::vector<Move>& all) const {
  const Orders& orders = state.orders;
  auto restore = static_cast<std::uint8_t>(state.left.swaps << kMostMembers);
  for (std::uint8_t i = 0; i < bounds_.members; ++i) {
    if (!state.servers.of(i).up) restore |= Servers::only(i);
    if (Servers::has(orders.maintenance, i))
      all.push_back({Kind::end_maintenance, i});
    else if (state.left.maintenances > 0)
      all.push_back({Kind::maintenance, i});
    if (state.left.rebuilds > 0) all.push_back({Kind::rebuild, i});
    if (orders.is_to_restart(i)) all.push_back({Kind::cancel_restart});
  }
  if (orders.stop != 0)
    all.push_back({Kind::start});
  else if (state.left.stops > 0)
    all.push_back({Kind::stop});
  if (state.left.swaps > 0) all.push_back({Kind::restore_all, 0, restore});
  if (orders.restoring != 0) all.push_back({Kind::cancel_restore});
  if (state.left.restarts > 0) all.insert(all.end(), {{Kind::restart}, {Kind::restart, 0, 1}});
}

bool SmallWorld::command(WorldState& state, const Move& move, std::vector<explore::Fault>& faults) {
  const auto detail =
      static_cast<std::uint32_t>(static_cast<unsigned>(move.kind) << 16U | unsigned{move.member} << 8U | move.variant);
  const Part::Reaction& reaction =
      cluster_.react(state.cluster, input(Input::command, detail),
                     [&](engine::Engine&, const Part::Step& step) { step(command_of(move)); });
  take(state, reaction, faults);
  if (!reaction.refused.empty()) return false;
  Orders& orders = state.orders;
  if (move.kind == Kind::maintenance) {
    --state.left.maintenances;
    orders.maintenance |= Servers::only(move.member);
  } else if (move.kind == Kind::end_maintenance) {
    orders.maintenance &= static_cast<Members>(~Servers::only(move.member));
  } else if (move.kind == Kind::stop) {
    --state.left.stops;
    orders.stop = state.servers.all();
    orders.members = 0;
  } else if (move.kind == Kind::start) {
    orders.stop = 0;
  } else if (move.kind == Kind::restart) {
    --state.left.restarts;
  } else if (move.kind == Kind::restore_all) {
    --state.left.swaps;
    orders.members = 0;
  } else if (move.kind == Kind::rebuild) {
    if (state.left.rebuilds > 0) --state.left.rebuilds;
    state.servers.allow_replacement(move.member, move.variant != 0);
  }
  orders.confirmed &= orders.out();
  orders.overridden &= orders.out();
  const auto members = std::count_if(state.members.begin(), state.members.end(),
                                     [](const Member& one) { return one.was_known && !one.excluded; });
  orders.members = std::min(orders.members, static_cast<std::uint8_t>(members));
  return true;
}

std::uint8_t SmallWorld::order_number(const Value* id) {
  return id == nullptr || id->is_undef() ? 0 : static_cast<std::uint8_t>(order_ids_.insert(id->as_string()).number + 1);
}

void SmallWorld::note_orders(WorldState& state, std::size_t i, Letter letter) {
  if (!bounds_.any_planned_work()) return;
  Orders& orders = state.orders;
  for (const engine::Message& message : letters_.messages(letter)) {
    const Value* verdict = field(&message.value, "verdict");
    if (verdict != nullptr && values::to_string(*verdict) == "tied" && !state.servers.of(i).chosen) {
      state.servers.report_tie(orders.maintenance & orders.confirmed);
    }
    if (message.name == "outlook") {
      const Value* order = field(field(&message.value, "orders"), setups_[i].identity.certname);
      const bool restoring = field(field(&message.value, "restore"), "id") != nullptr;
      if (Servers::has(orders.restoring, i) && order == nullptr && orders.stop != 0) orders.end_for(i);
      orders.restoring =
          static_cast<Members>(restoring ? orders.restoring | Servers::only(i) : orders.restoring & ~Servers::only(i));
      orders.sent.at(i) = restoring && !Servers::has(orders.out(), i) ? 0 : order_number(field(order, "id"));
    } else if (message.name == "reports" && Servers::has(orders.out(), i) && orders.sent.at(i) != 0 &&
               orders.sent.at(i) == order_number(field(field(&message.value, "emergency"), "order"))) {
      orders.end_for(i);
    } else if (message.name == "reports" && orders.sent.at(i) != 0 &&
               orders.sent.at(i) == order_number(field(&message.value, "order"))) {
      orders.confirmed |= static_cast<Members>(Servers::only(i) & orders.out());
    }
  }
}

void SmallWorld::check_orders(const WorldState& before, const Move& move, const WorldState& after,
                              std::vector<explore::Fault>& faults) const {
  const auto wrong = [&faults](const char* what) { faults.push_back({what, what}); };
  for (std::size_t i = 0; i < bounds_.members; ++i) {
    const bool runs = after.servers.of(i).phase != Server::Phase::stopped;
    if (runs && Servers::has(after.orders.confirmed, i) && !Servers::has(after.orders.overridden, i))
      wrong("a server runs although its member has confirmed that it stays stopped");
  }
  if (after.orders.restoring != 0 && has_given_turn(after) && !has_given_turn(before))
    wrong("a member gets the turn to restart during a restore");
  if (move.kind != Kind::apply || !before.servers.synced(move.member) || after.servers.synced(move.member)) return;
  const int rest = std::popcount(before.servers.component()) - 1;
  if (2 * rest < after.orders.members) wrong("planned work leaves fewer than half of the members running");
}

}  // namespace plan::simulator
