#pragma once
// What the user of a supervisor decides. The thread of the supervisor calls these functions.
#include <functional>
#include <string>

#include "host/host.hpp"
#include "model/hosting/dll_resources.hpp"
#include "model/hosting/dll_types.hpp"

namespace clus::supervisor {

struct Settings {
  // Returns what loads the DLL of a type, without cluster and node. It fails with a cause unless the user has named a file.
  std::function<Result<host::Launch>(const std::string& type)> launch;

  // For a state folder. The supervisor runs the hosts of all nodes, and carries out the orders.
  model::DllOffer offer{};
  std::function<Millis(const std::string& cluster_id)> settle{};  // does what is due; returns when there is more, or 0

  // For a machine instead, by its name. The supervisor runs the hosts of that node, and a driver gives the orders.
  std::string machine{};

  // Gets what the author of a DLL has to see: failures, and rules that are broken. The log has them, too.
  std::function<void(const std::string&)> tell{};

  bool plays_all_nodes() const { return machine.empty(); }
  model::Reach reach() const { return plays_all_nodes() ? model::Reach::AllClusters : model::Reach::RealClusters; }
};

}  // namespace clus::supervisor
