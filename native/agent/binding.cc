// The Ruby extension: marshalling only. Two rules keep Ruby and C++ apart:
//  - No C++ exception passes a Ruby frame: every method runs its C++ part in guarded(), which turns what is thrown, and
//    every Error, into an Outcome of plain memory.
//  - No longjmp of Ruby passes a C++ frame: Ruby functions that may raise are called only where nothing with a
//    destructor is alive; an Outcome has none.
#include <array>
#include <cstdlib>
#include <cstring>
#include <exception>

#include "agent/datadir_calls.h"
#include "agent/json.h"
#include "agent/ruby_api.h"
#include "agent/runner.h"
#include "agent/sealed.h"
#include "agent/version.h"
#include "base/openssl.h"
#include "diagnostics/diagnostic.h"
#include "transport/client.h"
#include "values/json.h"

namespace {

using plan::Error;
using plan::Result;
using plan::agent::Runner;

VALUE g_error;             // PlanEngine::Error
VALUE g_nil, g_true, g_false;

// ------------------------------------------------------------------------------------------------ the border

struct Text {
  char* data = nullptr;
  std::size_t size = 0;
};

Text copy(std::string_view text) {
  Text copied{static_cast<char*>(std::malloc(text.size() + 1)), text.size()};
  if (copied.data == nullptr) std::abort();
  std::memcpy(copied.data, text.data(), text.size());
  return copied;
}

struct Outcome {
  enum class Kind { text, boolean, nothing, runner, failed } kind = Kind::nothing;
  Text text;                       // or the message
  Text code, help;
  bool boolean = false;
  Runner* runner = nullptr;
};

Outcome failure(const Error& error) {
  return {Outcome::Kind::failed, copy(error.message), copy(error.code), copy(error.help), false, nullptr};
}
Outcome outcome(const std::string& text) { return {Outcome::Kind::text, copy(text), {}, {}, false, nullptr}; }
Outcome outcome(const plan::Status& status) { return status ? Outcome{} : failure(status.error()); }

template <class F>
Outcome guarded(F&& body) {
  try {
    return body();
  } catch (const std::exception& bug) {
    return failure({"agent.bug", bug.what(), "this is a bug in the module; please report it"});
  }
}

VALUE to_ruby(Text text) {
  VALUE string = rb_utf8_str_new(text.data, static_cast<long>(text.size));
  std::free(text.data);
  return string;
}

[[noreturn]] void raise(const Outcome& outcome) {
  VALUE error = rb_exc_new_str(g_error, to_ruby(outcome.text));
  rb_ivar_set(error, rb_intern("@code"), to_ruby(outcome.code));
  rb_ivar_set(error, rb_intern("@help"), to_ruby(outcome.help));
  rb_exc_raise(error);
}

VALUE finish(const Outcome& outcome) {
  switch (outcome.kind) {
    case Outcome::Kind::failed: raise(outcome);
    case Outcome::Kind::text: return to_ruby(outcome.text);
    case Outcome::Kind::boolean: return outcome.boolean ? g_true : g_false;
    case Outcome::Kind::nothing:
    case Outcome::Kind::runner: break;
  }
  return g_nil;
}

// A String argument as it is now; raises a TypeError for anything else. What other Ruby code does to the argument
// afterwards (a `to_str` of the next one, another thread) does not change it.
VALUE frozen(VALUE string) {
  rb_string_value(&string);
  return rb_str_new_frozen(string);
}

// Its bytes; none of nil. The VALUE must stay alive meanwhile: keep_alive(). It asks Ruby, so not within guarded().
std::string_view view(VALUE string) {
  if (string == g_nil) return {};
  const long size = rb_num2long(rb_funcallv(string, rb_intern("bytesize"), 0, nullptr));
  return {rb_string_value_ptr(&string), static_cast<std::size_t>(size)};
}

// Until here the VALUE is on the stack, where the garbage collector finds it.
void keep_alive(const VALUE& value) { asm volatile("" : : "r"(&value) : "memory"); }

// ------------------------------------------------------------------------------------------------ the session object

struct Session {
  Runner* runner;                // none until it is opened
};

void free_session(void* data) {
  guarded([&] {
    delete static_cast<Session*>(data)->runner;   // closes, quietly
    return Outcome{};
  });
  ruby_xfree(data);
}

const rb_data_type_t kSessionType = {
    "PlanEngine::Session", nullptr, free_session, nullptr, nullptr, nullptr, nullptr, nullptr, kFreeImmediately};

Session& session_of(VALUE self) { return *static_cast<Session*>(rb_check_typeddata(self, &kSessionType)); }

Runner& runner_of(VALUE self) {
  Runner* runner = session_of(self).runner;
  if (runner == nullptr) rb_raise(g_error, "the session was never opened");
  return *runner;
}

VALUE session_start(VALUE self) {
  Runner& runner = runner_of(self);
  return finish(guarded([&] { return outcome(runner.start()); }));
}

VALUE session_event(int count, VALUE* arguments, VALUE self) {
  VALUE message = g_nil;
  VALUE data = g_nil;
  VALUE resource = g_nil;
  rb_scan_args(count, arguments, "12", &message, &data, &resource);
  message = frozen(message);
  if (data != g_nil) data = frozen(data);
  if (resource != g_nil) resource = frozen(resource);
  const std::string_view name = view(message);
  const std::string_view json = view(data);
  const std::string_view source = view(resource);
  Runner& runner = runner_of(self);
  const Outcome done = guarded([&] {
    auto value = plan::agent::read_value(json, runner.resolver());
    if (!value) return failure(value.error());
    return outcome(runner.event(std::string(name), *std::move(value), std::string(source)));
  });
  keep_alive(message);
  keep_alive(data);
  keep_alive(resource);
  return finish(done);
}

VALUE session_wants_event(VALUE self, VALUE message) {
  message = frozen(message);
  const std::string_view text = view(message);
  Runner& runner = runner_of(self);
  const Outcome done = guarded([&] {
    auto wanted = runner.wants_event(text);
    if (!wanted) return failure(wanted.error());
    return Outcome{Outcome::Kind::boolean, {}, {}, {}, *wanted, nullptr};
  });
  keep_alive(message);
  return finish(done);
}

VALUE session_catalog_done(VALUE self, VALUE results) {
  results = frozen(results);
  const std::string_view text = view(results);
  Runner& runner = runner_of(self);
  const Outcome done = guarded([&] {
    auto read = plan::agent::read_catalog_done(text);
    return read ? outcome(runner.catalog_done(*std::move(read))) : failure(read.error());
  });
  keep_alive(results);
  return finish(done);
}

VALUE session_synced(VALUE self, VALUE batch, VALUE results) {
  const std::uint64_t id = rb_num2ull(batch);
  results = frozen(results);
  const std::string_view text = view(results);
  Runner& runner = runner_of(self);
  const Outcome done = guarded([&] {
    auto read = plan::agent::read_results(text, runner.resolver());
    return read ? outcome(runner.synced(id, *std::move(read))) : failure(read.error());
  });
  keep_alive(results);
  return finish(done);
}

VALUE session_leaving(VALUE self) {
  Runner& runner = runner_of(self);
  return finish(guarded([&] { return outcome(runner.leaving()); }));
}

VALUE session_status(VALUE self) {
  Runner& runner = runner_of(self);
  return finish(guarded([&] {
    std::string text;
    const auto status = runner.report([&](const plan::agent::Report& report) { text = plan::agent::write(report); });
    return status ? outcome(std::move(text)) : failure(status.error());
  }));
}

// What the plan said since the last call: an array of {process, level, message}.
VALUE session_said(VALUE self) {
  Runner& runner = runner_of(self);
  return finish(guarded([&] {
    const auto lines = runner.said();
    return lines ? outcome(plan::agent::write(*lines)) : failure(lines.error());
  }));
}

// What happened since the last call, as an array of lines; only of a session with "trace".
VALUE session_trace(VALUE self) {
  Runner& runner = runner_of(self);
  return finish(guarded([&] {
    const auto lines = runner.trace();
    return lines ? outcome(plan::agent::write(*lines)) : failure(lines.error());
  }));
}

// ------------------------------------------------------------------------------------------------ without the GVL

struct Unlocked {
  Runner* runner;
  std::chrono::milliseconds timeout;
  std::string_view config;
  Outcome outcome;
  bool ran;
  bool timed_out;
};

void* open_unlocked(void* data) {
  auto* call = static_cast<Unlocked*>(data);
  call->ran = true;
  call->outcome = guarded([&] {
    auto settings = plan::agent::read_settings(call->config);
    if (!settings) return failure(settings.error());
    auto runner = Runner::open(*std::move(settings));
    if (!runner) return failure(runner.error());
    return Outcome{Outcome::Kind::runner, {}, {}, {}, false, runner->release()};
  });
  return nullptr;
}

void* wait_unlocked(void* data) {
  auto* call = static_cast<Unlocked*>(data);
  call->ran = true;
  call->outcome = guarded([&] {
    std::string text;
    const auto status = call->runner->wait(call->timeout, [&](const plan::agent::Happening& happening) {
      call->timed_out = std::holds_alternative<plan::agent::TimedOut>(happening);
      text = plan::agent::write(happening);
    });
    return status ? outcome(std::move(text)) : failure(status.error());
  });
  return nullptr;
}

void* close_unlocked(void* data) {
  auto* call = static_cast<Unlocked*>(data);
  call->ran = true;
  call->outcome = guarded([&] { return outcome(call->runner->close()); });
  return nullptr;
}

void interrupt_wait(void* data) {
  auto* call = static_cast<Unlocked*>(data);
  guarded([&] {
    call->runner->interrupt();
    return Outcome{};
  });
}

// Runs what is not to be interrupted. An interrupt that was pending before is handled (and may raise) first.
void run_unlocked(void* (*body)(void*), Unlocked& call) {
  while (!call.ran) {
    rb_thread_call_without_gvl2(body, &call, nullptr, nullptr);
    if (!call.ran) rb_thread_check_ints();
  }
}

// It reads a file and compiles a plan: other threads of Ruby go on meanwhile. The object is there before the runner is,
// so that nothing can go wrong between the two.
VALUE session_open(VALUE klass, VALUE config) {
  config = frozen(config);
  VALUE self = rb_data_typed_object_zalloc(klass, sizeof(Session), &kSessionType);
  Unlocked call{nullptr, {}, view(config), {}, false, false};
  run_unlocked(open_unlocked, call);
  keep_alive(config);
  if (call.outcome.kind == Outcome::Kind::failed) raise(call.outcome);
  session_of(self).runner = call.outcome.runner;
  return self;
}

// A signal or Thread#raise ends the wait; what it brings (a trap's block, a Timeout) Ruby does after we have returned.
//
// In slices: up to Ruby 3.2 a signal calls nobody's unblock function when the threads that were there as a wait began
// have ended meanwhile. The next slice sees it.
VALUE session_wait(VALUE self, VALUE seconds) {
  using std::chrono::milliseconds;
  using std::chrono::steady_clock;
  constexpr double kLongest = 1e9;
  constexpr milliseconds kSlice{200};
  const double time = rb_num2dbl(seconds);
  const double bounded = time > 0 ? (time < kLongest ? time : kLongest) : 0;
  const auto deadline = steady_clock::now() + milliseconds(static_cast<std::int64_t>(bounded * 1000));
  Unlocked call{&runner_of(self), {}, {}, {}, false, false};
  for (;;) {
    const auto left = std::chrono::ceil<milliseconds>(deadline - steady_clock::now());
    call.timeout = left < kSlice ? left : kSlice;
    call.ran = call.timed_out = false;
    rb_thread_call_without_gvl2(wait_unlocked, &call, interrupt_wait, &call);
    if (!call.ran) return rb_utf8_str_new_cstr(R"({"kind":"interrupted"})");
    if (!call.timed_out || steady_clock::now() >= deadline) break;
    std::free(call.outcome.text.data);
  }
  keep_alive(self);
  return finish(call.outcome);
}

// An interrupt that raises leaves the session open: it is closed by the next call, or with the object.
VALUE session_close(VALUE self) {
  Unlocked call{&runner_of(self), {}, {}, {}, false, false};
  run_unlocked(close_unlocked, call);
  keep_alive(self);
  return finish(call.outcome);
}

// ------------------------------------------------------------------------------------------------ module functions

// As JSON when `json`, else as text with carets.
VALUE check_bundle(VALUE bundle, bool json) {
  bundle = frozen(bundle);
  const std::string_view text = view(bundle);
  const Outcome done = guarded([&] {
    auto parsed = plan::values::parse_json(text, 64 * 1024 * 1024);
    if (!parsed) return failure(parsed.error());
    auto read = plan::engine::read_bundle(*parsed);
    if (!read) return failure(read.error());
    const auto compilation = plan::engine::compile(*read);
    const auto found = compilation.diagnostics.sorted();
    return outcome(json ? plan::diagnostics::render_json(found, *compilation.sources)
                        : plan::diagnostics::render_text(found, *compilation.sources));
  });
  keep_alive(bundle);
  return finish(done);
}

// The message as PEM, for those whose certificates are in the second text.
VALUE engine_seal(VALUE, VALUE text, VALUE certificates) {
  text = frozen(text);
  certificates = frozen(certificates);
  const std::string_view plain = view(text);
  const std::string_view list = view(certificates);
  const Outcome done = guarded([&] {
    const auto message = plan::agent::seal(plain, list);
    return message ? outcome(*message) : failure(message.error());
  });
  keep_alive(text);
  keep_alive(certificates);
  return finish(done);
}

// (message, certificate, private key, file with the key's password if there is one): all but the message are names of files. The text,
// or nil when it was sealed for others.
VALUE engine_unseal(int count, VALUE* arguments, VALUE) {
  std::array<VALUE, 4> given{g_nil, g_nil, g_nil, g_nil};
  rb_scan_args(count, arguments, "31", &given[0], &given[1], &given[2], &given[3]);
  for (VALUE& one : given) {
    if (one != g_nil) one = frozen(one);
  }
  const std::array<std::string_view, 4> texts{view(given[0]), view(given[1]), view(given[2]), view(given[3])};
  const Outcome done = guarded([&] {
    const auto text = plan::agent::unseal(texts[0], {std::string(texts[1]), std::string(texts[2]), std::string(texts[3])});
    if (!text) return failure(text.error());
    return *text ? outcome(**text) : Outcome{};
  });
  for (const VALUE& one : given) keep_alive(one);
  return finish(done);
}

void* datadir_unlocked(void* data) {
  auto* call = static_cast<Unlocked*>(data);
  call->ran = true;
  call->outcome = guarded([&] { return outcome(plan::agent::call_datadir(call->config)); });
  return nullptr;
}

// A disk may be slow, so other threads of Ruby go on meanwhile.
VALUE engine_datadir(VALUE, VALUE words) {
  words = frozen(words);
  Unlocked call{nullptr, {}, view(words), {}, false, false};
  run_unlocked(datadir_unlocked, call);
  keep_alive(words);
  return finish(call.outcome);
}

VALUE engine_check(VALUE, VALUE bundle) { return check_bundle(bundle, true); }
VALUE engine_render(VALUE, VALUE bundle) { return check_bundle(bundle, false); }

template <class... Arguments>
void define(VALUE klass, const char* name, VALUE (*method)(VALUE, Arguments...)) {
  rb_define_method(klass, name, reinterpret_cast<void (*)()>(method), sizeof...(Arguments));
}
void define(VALUE klass, const char* name, VALUE (*method)(int, VALUE*, VALUE)) {
  rb_define_method(klass, name, reinterpret_cast<void (*)()>(method), -1);
}
template <class... Arguments>
void define_singleton(VALUE object, const char* name, VALUE (*method)(VALUE, Arguments...)) {
  rb_define_singleton_method(object, name, reinterpret_cast<void (*)()>(method), sizeof...(Arguments));
}
void define_singleton(VALUE object, const char* name, VALUE (*method)(int, VALUE*, VALUE)) {
  rb_define_singleton_method(object, name, reinterpret_cast<void (*)()>(method), -1);
}

void define_session(VALUE module) {
  VALUE session = rb_define_class_under(module, "Session", rb_cObject);
  rb_undef_alloc_func(session);
  define_singleton(session, "open", session_open);
  define(session, "start", session_start);
  define(session, "event", session_event);
  define(session, "wants_event?", session_wants_event);
  define(session, "catalog_done", session_catalog_done);
  define(session, "synced", session_synced);
  define(session, "leaving", session_leaving);
  define(session, "wait", session_wait);
  define(session, "status", session_status);
  define(session, "said", session_said);
  define(session, "trace", session_trace);
  define(session, "close", session_close);
}

}  // namespace

extern "C" __attribute__((visibility("default"))) void Init_plan_engine() {
  g_nil = rb_eval_string("nil");
  g_true = rb_eval_string("true");
  g_false = rb_eval_string("false");
  VALUE module = rb_define_module("PlanEngine");
  rb_define_const(module, "VERSION", rb_str_new_frozen(rb_utf8_str_new_cstr(plan::agent::kVersion)));
  g_error = rb_define_class_under(module, "Error", rb_eStandardError);
  rb_gc_register_mark_object(g_error);
  rb_define_attr(g_error, "code", 1, 0);
  rb_define_attr(g_error, "help", 1, 0);
  define_singleton(module, "check", engine_check);
  define_singleton(module, "render", engine_render);
  define_singleton(module, "datadir", engine_datadir);
  define_singleton(module, "seal", engine_seal);
  define_singleton(module, "unseal", engine_unseal);
  define_session(module);
  finish(guarded([] {
    plan::initialize_openssl();
    plan::transport::initialize();   // not in a session's thread: Puppet forks
    return Outcome{};
  }));
}
