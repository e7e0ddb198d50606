#pragma once
// Monitors this machine's networks in its own thread, and keeps the published interfaces up to date. The kernel reports
// link and address changes immediately. Probes run twice per second, if the site has a resource runner.
#include <functional>
#include <thread>

#include "node/host/settings.hpp"
#include "store/store.hpp"

namespace clus::node {

class NetworkWatch {
 public:
  struct Inputs {
    Settings settings;
    store::Store &copy, &origin;
    std::function<bool()> is_current;  // returns whether the local replica `copy` is current
  };

  explicit NetworkWatch(Inputs inputs);

 private:
  std::jthread thread_;
};

}  // namespace clus::node
