#include "agent/datadir_calls.h"

#include <absl/strings/str_split.h>

#include <boost/json.hpp>
#include <map>

#include "datadir/buffer_pool.h"
#include "datadir/classify.h"
#include "datadir/coordinator_log.h"
#include "datadir/gcache_file.h"
#include "datadir/lasting_settings.h"
#include "datadir/listener.h"
#include "datadir/marks.h"
#include "datadir/position.h"
#include "datadir/server_program.h"
#include "datadir/system_tables.h"

namespace plan::agent {
namespace {

using namespace plan::datadir;
using Json = boost::json::value;

struct Arguments {
  std::vector<std::string> words;

  const std::string& operator[](std::size_t index) const { return words.at(index); }
  [[nodiscard]] Directory datadir() const { return Directory(words.at(0)); }
  [[nodiscard]] DataState data() const { return classify(read_data_files(datadir())); }
  // The server's options follow the first argument.
  [[nodiscard]] Options options() const { return {words.begin() + (words.empty() ? 0 : 1), words.end()}; }
};

template <class T>
Json or_null(const std::optional<T>& value) {
  return value ? boost::json::value_from(*value) : Json();
}

Json inspect(const Arguments& given) {
  const DataState data = given.data();
  return boost::json::object{
      {"has_grastate", data.has_grastate},
      {"uuid", or_null(data.grastate.uuid)},
      {"has_zero_uuid", data.grastate.has_zero_uuid},
      {"seqno", data.grastate.seqno},
      {"safe_to_bootstrap", data.grastate.safe_to_bootstrap},
      {"companions", or_null(companions(data.view))},
      {"has_galeras_view", data.has_galeras_view},
      {"view_is_from_stop", data.view.is_from_stop},
      {"incarnation", or_null(data.incarnation)},
      {"is_ready", data.is_ready},
      {"is_joining", data.is_joining},
      {"has_transfer_files", data.has_transfer_files},
      {"transfer_reason", or_null(data.transfer_reason)},
      {"is_diverged", data.transfer_reason == kDiverged},
      {"interrupted_ddl", data.interrupted_ddl},
      {"unsynced_transfer", data.unsynced_transfer},
      {"overwritten", data.overwritten},
      {"forced", data.forced},
      {"suspect", data.suspect},
      {"rejected_in_service", data.rejected_in_service},
      {"verdict", or_null(data.verdict)},
      {"foreign", data.foreign},
      {"damaged", data.damaged},
      {"restored", data.restored},
      {"unsaved", data.unsaved},
  };
}

Json position(const Arguments& given) {
  const Position found = parse_position(given[0]);
  return boost::json::object{{"uuid", is_state_uuid(found.uuid) ? Json(found.uuid) : Json()},
                             {"has_zero_uuid", found.uuid == kZeroUuid},
                             {"seqno", found.seqno}};
}

Json table_version(const Arguments& given) {
  const auto version = version_of_table(given.datadir(), given[1]);
  return version ? Json(version->text()) : Json();
}

Json remove_unused_coordinator_log(const Arguments& given) {
  const auto name = unused_coordinator_log(given.datadir(), given.options());
  return name && given.datadir().remove(*name) ? Json((given.datadir().path() / *name).string()) : Json();
}

void remove_files(const Arguments& given, std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names) given.datadir().remove(name);
}

const std::map<std::string_view, Json (*)(const Arguments&)>& queries() {
  static const std::map<std::string_view, Json (*)(const Arguments&)> kQueries{
      {"inspect", inspect},
      {"position", position},
      {"table_version", table_version},
      {"remove_unused_coordinator_log", remove_unused_coordinator_log},
      {"is_own_data", [](const Arguments& given) { return Json(is_own_data(given.data(), given[1])); }},
      {"recovered_position", [](const Arguments& given) { return or_null(recovered_position(given[0])); }},
      {"remembered_position", [](const Arguments& given) { return or_null(remembered_position(given[0], given[1])); }},
      {"split_options",
       [](const Arguments& given) { return boost::json::value_from(split_printed_defaults(given[0])); }},
      {"last_value", [](const Arguments& given) { return or_null(last_value(given.options(), given[0])); }},
      {"has_lasting_setting", [](const Arguments& given) { return Json(has_lasting_setting(given.words)); }},
      {"refuses_for_lasting_setting",
       [](const Arguments& given) { return Json(refuses_for_lasting_setting(given[0])); }},
      {"program_in_unit", [](const Arguments& given) { return or_null(program_in_unit(given[0])); }},
      {"datadir", [](const Arguments& given) { return Json(datadir_of(given[0], given.options()).string()); }},
      {"gcache_file", [](const Arguments& given) { return Json(gcache_file(given[0], given.options()).string()); }},
      {"server_socket", [](const Arguments& given) { return or_null(server_socket(std::stoi(given[0]), given[1])); }},
      {"pool_for", [](const Arguments& given) { return Json(pool_for(std::stoll(given[0]))); }},
  };
  return kQueries;
}

const std::map<std::string_view, void (*)(const Arguments&)>& changes() {
  static const std::map<std::string_view, void (*)(const Arguments&)> kChanges{
      {"create_grastate",
       [](const Arguments& given) { given.datadir().write(kGrastate, new_grastate(given[1], std::stoll(given[2]))); }},
      {"set_safe_to_bootstrap",
       [](const Arguments& given) { change_grastate(given.datadir(), {.safe_to_bootstrap = given[1] == "true"}); }},
      {"forget_seqno", [](const Arguments& given) { change_grastate(given.datadir(), {.seqno = -1}); }},
      {"forget_state_uuid",
       [](const Arguments& given) {
         change_grastate(given.datadir(), {std::string(kZeroUuid), -1});
       }},
      {"remove_history",
       [](const Arguments& given) {
         remove_files(given, {kGrastate, kView, kNewView, kKeptView});
       }},
      {"put_view_aside", [](const Arguments& given) { put_view_aside(given.datadir()); }},
      {"accept_view", [](const Arguments& given) { accept_view(given.datadir()); }},
      {"finish_joining", [](const Arguments& given) { remove_files(given, {kJoining}); }},
      {"note_diverged", [](const Arguments& given) { require_full_transfer(given.datadir(), kDiverged); }},
      {"note_contained", [](const Arguments& given) { require_full_transfer(given.datadir(), kContained); }},
      {"note_incomplete",
       [](const Arguments& given) {
         require_full_transfer(given.datadir(), kIncomplete);
         given.datadir().write(kTransferBegun, "");
       }},
      {"note_interrupted_ddl", [](const Arguments& given) { note_interrupted_ddl(given.datadir()); }},
      {"note_verdict", [](const Arguments& given) { given.datadir().write(kRejected, given[1] + "\n"); }},
      {"clear_rejection",
       [](const Arguments& given) {
         remove_files(given, {kRejected, kUnsaved});
       }},
      {"note_incarnation", [](const Arguments& given) { given.datadir().write(kIncarnation, given[1] + "\n"); }},
      {"remember_position", [](const Arguments& given) { remember_position(given[0], given[1], given[2]); }},
      {"record_version", [](const Arguments& given) { record_version(given.datadir()); }},
  };
  return kChanges;
}

}  // namespace

std::string call_datadir(std::string_view call) {
  const std::string text(call);
  Arguments given{absl::StrSplit(text, absl::ByChar('\0'))};
  const std::string name = given[0];
  given.words.erase(given.words.begin());
  boost::json::object answer{{"result", nullptr}};
  try {
    if (queries().contains(name)) {
      answer["result"] = queries().at(name)(given);
    } else {
      changes().at(name)(given);
    }
  } catch (const FileError& error) {
    answer = {{"errno", error.number()}, {"message", error.what()}};
  }
  return boost::json::serialize(answer);
}

}  // namespace plan::agent
