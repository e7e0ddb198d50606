#pragma once
// Tells the front ends whether a name is simulated, and which computer answers to it: see name_match.hpp. A cluster or a
// role leads to the owner of its group. They ask through the operation "computer status", and hand no request for a
// simulated name to the system: after an export, its namesake is a production server.
// The machines of a site are never simulated. Any thread may call; a lookup applies what is due in the cluster.
#include <string>
#include <vector>

#include "engine/name_match.hpp"
#include "model/state/computers/inventory.hpp"

namespace clus::engine {

struct NamedComputer {
  enum class Kind { Computer, Cluster, Role };

  model::ComputerStatus status;  // of the computer that answers
  std::string host_name{};       // the first label of what was named; for a resource's address, that address
  Kind kind = Kind::Computer;
  std::string domain{};
  std::vector<std::string> addresses{};  // of a cluster or a role
  bool is_simulated = false;
  bool is_online = true;             // the resource of the name or address
  bool is_cut_off = false;           // from the caller's computer, by a split or a network fault
  std::optional<NameMatch> match{};  // of a cluster or a role

  bool answers() const { return is_online && !is_cut_off && !status.computer.is_off; }
};

// `default_domain` is that of computers whose description and cluster name none. An error says that the state cannot be
// read, so the name must not be taken for a real one either.
Result<NamedComputer> find_computer(Engine& engine, const std::string& name, const std::string& default_domain);

// Judges a request to it by the leniencies. RpcServerUnavailable, with a cause. `call` is that of a Violation.
Status check_reachable(Engine& engine, const NamedComputer& named, const std::string& call);

}  // namespace clus::engine
