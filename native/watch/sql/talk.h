// A talk with the database server that can be left while the server does not answer, and taken up again when it does. The
// operations are those of MariaDB's library that do not block.
#pragma once

#include <coroutine>
#include <functional>
#include <optional>
#include <utility>

namespace plan::watch {

// One call of the library: how it begins and how it goes on. Both return the events that it waits for, MYSQL_WAIT_…, or 0
// when it is done.
template <class Result>
struct Operation {
  std::function<int(Result*)> begin;
  std::function<int(Result*, int)> go_on;
  Result result{};
};

template <class Answer>
class Talk {
 public:
  struct promise_type {
    Answer answer{};
    int awaited = 0;
    std::function<int(int)> go_on;

    Talk get_return_object() { return Talk(std::coroutine_handle<promise_type>::from_promise(*this)); }
    std::suspend_never initial_suspend() noexcept { return {}; }
    std::suspend_always final_suspend() noexcept { return {}; }
    void return_value(Answer value) { answer = std::move(value); }
    void unhandled_exception() { throw; }

    template <class Result>
    auto await_transform(Operation<Result>& operation) {
      struct Awaiter {
        promise_type& promise;
        Operation<Result>& operation;
        bool await_ready() { return (promise.awaited = operation.begin(&operation.result)) == 0; }
        void await_suspend(std::coroutine_handle<promise_type> /*talk*/) {
          promise.go_on = [this](int ready) { return operation.go_on(&operation.result, ready); };
        }
        Result await_resume() { return operation.result; }
      };
      return Awaiter{*this, operation};
    }
  };

  Talk(Talk&& other) noexcept : handle_(std::exchange(other.handle_, {})) {}
  Talk& operator=(Talk&&) = delete;
  Talk(const Talk&) = delete;
  Talk& operator=(const Talk&) = delete;
  ~Talk() {
    if (handle_) handle_.destroy();
  }

  // The events that it waits for; 0 when it is over.
  [[nodiscard]] int awaited() const { return handle_.done() ? 0 : handle_.promise().awaited; }
  // `ready`: those of them that came.
  void go_on(int ready) {
    promise_type& promise = handle_.promise();
    promise.awaited = promise.go_on(ready);
    if (promise.awaited == 0) handle_.resume();
  }
  [[nodiscard]] Answer answer() { return std::move(handle_.promise().answer); }

 private:
  explicit Talk(std::coroutine_handle<promise_type> handle) : handle_(handle) {}
  std::coroutine_handle<promise_type> handle_;
};

}  // namespace plan::watch
