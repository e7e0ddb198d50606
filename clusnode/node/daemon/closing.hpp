#pragma once
// Monitors the lease ("shift") under which each machine's runner may run resources, and closes leases that are no
// longer renewed. Sends no requests to etcd in a site without runners.
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

#include "runner/core/closer.hpp"

namespace clus::node {

// The lease renewals ("pulses") that the daemon has seen in its etcd watch. Thread-safe.
class Pulses {
 public:
  void overhear(const store::Batch& batch);

  template <class Body>
  auto use(Body&& body) {
    const std::lock_guard lock(mutex_);
    return body(closer_);
  }

 private:
  std::mutex mutex_;
  runner::Closer closer_;
};

class Closing {
 public:
  Closing(Pulses& pulses, store::Store& copy, store::Store& origin);

 private:
  void run(const std::stop_token& stop);
  void compare_with_copy();
  void close(runner::Closer::Closing closing);

  Pulses& pulses_;
  store::Store &copy_, &origin_;
  std::jthread thread_;
};

}  // namespace clus::node
