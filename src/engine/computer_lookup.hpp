#pragma once
// The one place that decides whether a name is simulated, and which computer answers to it. Front ends ask through the
// operation "computer status", and hand no request for a simulated name to the system: after an export, its namesake is
// a production server. docs/reference/computers.md#names
//
// The first match counts:
//   1. a name of the caller's own computer, such as "." or localhost
//   2. a node, a described computer or a former node, by name, NetBIOS name or address
//   3. a cluster or a role, by name or address, online or not. It leads to the owner of the group
// The machines of a site are never simulated. Any thread may call; a lookup applies what is due in the cluster.
#include <string>
#include <vector>

#include "engine/engine.hpp"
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
  bool is_online = true;    // the resource of the name or address
  bool is_cut_off = false;  // from the caller's computer, by a split or a network fault

  bool answers() const { return is_online && !is_cut_off && !status.computer.is_off; }
};

// `default_domain` is that of computers whose description and cluster name none. An error says that the state cannot be
// read, so the name must not be taken for a real one either.
Result<NamedComputer> find_computer(Engine& engine, const std::string& name, const std::string& default_domain);

// Judges a request to it by the leniencies. RpcServerUnavailable, with a cause. `call` is that of a Violation.
Status check_reachable(Engine& engine, const NamedComputer& named, const std::string& call);

// Returns the first labels of all simulated names.
Result<std::vector<std::string>> simulated_names(Engine& engine);

// Returns the address in 127/8 to which a simulated name resolves, so that no packet for it leaves the host.
// find_computer() accepts it in place of the name.
std::string loopback_address_of(const std::string& host_name);

}  // namespace clus::engine
