#pragma once
// Runs the hosts of resource DLLs for the clusters of a store. docs/guides/resource-dlls.md
//
//   store --- each change, in order ---> supervisor --> cluster supervisor --> resource proxy --> host --> DLL
//     ^------------ reports, and replies to control codes -----------'
//
// Everything runs in one thread, which waits for a DLL only while its host exits. That thread reads the state at the
// revision of each change. So a DLL is notified even of a short-lived dependency, and a simulated node that is down
// only briefly loses its hosts.
#include <functional>
#include <memory>
#include <string>

#include "failover/order.hpp"
#include "supervisor/settings.hpp"

namespace clus::supervisor {

class Supervisor {
 public:
  using Told = std::function<void(const host::Answer&)>;  // result callback; runs in the supervisor's thread

  Supervisor(model::Context context, Settings settings);

  // Waits up to two seconds for pending notifications to reach the DLLs. Then marks the DLL resources of simulated
  // clusters as failed, and lets the hosts terminate and close their resources.
  ~Supervisor();

  // Starts, stops or terminates a resource on a real machine, and calls `done` with the result. A new operation
  // replaces the previous one, whose `done` may never be called. `fails` is called if the resource fails after a
  // successful start. Thread-safe.
  void order(const std::string& cluster_id, const std::string& resource_id, failover::Task task, Told done, Told fails);

 private:
  class Loop;
  std::unique_ptr<Loop> loop_;
};

}  // namespace clus::supervisor
