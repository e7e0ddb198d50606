#pragma once
// The configuration of a Supervisor of resource DLLs. Its callbacks run in the supervisor's thread.
#include <functional>
#include <string>

#include "host/host.hpp"
#include "model/hosting/dll_resources.hpp"
#include "model/hosting/dll_types.hpp"

namespace clus::supervisor {

struct Settings {
  // Returns how to launch a host for the type's DLL, with cluster and node left empty. Fails if the user has configured
  // no DLL for the type.
  std::function<Result<host::Launch>(const std::string& type)> launch;

  // The types that this supervisor hosts in a state folder. There it runs the hosts of all nodes, and executes the
  // stored operations itself.
  model::DllOffer offer{};
  // Applies a cluster's due timers, and returns the time of the next one, or 0.
  std::function<Millis(const std::string& cluster_id)> settle{};

  // The name of the real machine, or empty for a state folder. If set, the supervisor runs only that node's hosts, and
  // gets its operations through Supervisor::order().
  std::string machine{};

  // Receives messages for the DLL's author: failures, and violations of the resource API. They are also logged.
  std::function<void(const std::string&)> tell{};

  bool plays_all_nodes() const { return machine.empty(); }
  model::Reach reach() const { return plays_all_nodes() ? model::Reach::AllClusters : model::Reach::RealClusters; }
};

}  // namespace clus::supervisor
