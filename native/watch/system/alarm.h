// Wakes a thread that polls its descriptor; any thread may ring.
#pragma once

#include <sys/eventfd.h>

#include "base/assert.h"
#include "base/descriptor.h"

namespace plan::watch {

class Alarm {
 public:
  Alarm() : descriptor_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) { PLAN_ASSERT(descriptor_.valid()); }
  void ring() const { static_cast<void>(::eventfd_write(descriptor_.get(), 1)); }
  void quiet() const {
    eventfd_t rung = 0;
    static_cast<void>(::eventfd_read(descriptor_.get(), &rung));
  }
  [[nodiscard]] int descriptor() const { return descriptor_.get(); }

 private:
  Descriptor descriptor_;
};

}  // namespace plan::watch
