#pragma once
// Watches the networks of this machine in a thread of its own, and keeps its row of interfaces true. The kernel reports
// changes of links and addresses at once. Probes run twice per second, and only on a site with a runner.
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
    std::function<bool()> is_current;  // the copy
  };

  explicit NetworkWatch(Inputs inputs);

 private:
  std::jthread thread_;
};

}  // namespace clus::node
