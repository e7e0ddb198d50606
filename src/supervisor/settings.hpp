#pragma once
// The configuration of a Supervisor of resource DLLs. Its callbacks run in the supervisor's thread.
#include <functional>
#include <string>

#include "host/host.hpp"
#include "model/hosting/dll_resources.hpp"
#include "model/hosting/dll_types.hpp"

namespace clus::supervisor {

struct Settings {
  // Returns the launch parameters of a resource host for the type's DLL, with cluster and node left empty. Fails if the
  // user has configured no DLL for the type.
  std::function<Result<host::Launch>(const std::string& type)> launch;

  // The supervisor's ID, and the resource types whose DLLs it runs for all nodes of simulated clusters.
  model::DllOffer offer{};
  // Applies a cluster's expired timers, and returns when the next timer is due, or 0.
  std::function<Millis(const std::string& cluster_id)> settle{};

  // The name of the real machine, whose resource hosts alone the supervisor runs, as Supervisor::order() directs. If
  // empty, the supervisor runs the hosts of all simulated nodes, and reads its operations from the store.
  std::string machine{};

  // Receives messages for the DLL's author: failures, and violations of the resource API. They are also logged.
  std::function<void(const std::string&)> tell{};

  bool plays_all_nodes() const { return machine.empty(); }
  model::Reach reach() const { return plays_all_nodes() ? model::Reach::AllClusters : model::Reach::RealClusters; }
};

}  // namespace clus::supervisor
