#pragma once
// Runs the hosts of resource DLLs for the clusters of a store. docs/guides/resource-dlls.md
//
//   store --- each change, in order ---> supervisor --> cluster supervisor --> resource proxy --> host --> DLL
//     ^------------ reports, and replies to control codes -----------'
//
// All of it runs in one thread, which never waits for a DLL. That thread reads each change as of its own revision. So a
// DLL learns of a dependency that is removed at once, and a node that is down for a moment loses its hosts.
#include <functional>
#include <memory>
#include <string>

#include "failover/order.hpp"
#include "supervisor/settings.hpp"

namespace clus::supervisor {

class Supervisor {
 public:
  using Told = std::function<void(const host::Answer&)>;  // is called by the supervisor's thread

  Supervisor(model::Context context, Settings settings);

  // Lets the DLLs hear what has happened so far, for a few seconds at most. Then the resources of a state folder fail,
  // and the hosts terminate and close them.
  ~Supervisor();

  // For the driver on a machine, from any thread. An order replaces the one before, which may go unanswered. `fails` is
  // called if the resource fails after a start that has succeeded.
  void order(const std::string& cluster_id, const std::string& resource_id, failover::Task task, Told done, Told fails);

 private:
  class Loop;
  std::unique_ptr<Loop> loop_;
};

}  // namespace clus::supervisor
