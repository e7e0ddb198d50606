#pragma once
// Looks up, for the front ends, whether a name is simulated and which computer answers to it (see name_match.hpp). The
// name of a cluster or role resolves to the owner of its group. Front ends call this through the test operation
// "computer status". They never pass a request for a simulated name to the operating system, because in a cluster
// exported from production, that name also belongs to a real server.
//
// The machines of a site are never simulated. Thread-safe. A lookup first applies the cluster's due timers.
#include <string>
#include <vector>

#include "engine/name_match.hpp"
#include "model/state/computers/inventory.hpp"

namespace clus::engine {

struct NamedComputer {
  enum class Kind { Computer, Cluster, Role };

  model::ComputerStatus status;  // the computer that answers to the name
  std::string host_name{};       // the name without its domain, or the address if a resource's address was given
  Kind kind = Kind::Computer;
  std::string domain{};
  std::vector<std::string> addresses{};  // the IP addresses, if the name is that of a cluster or role
  bool is_simulated = false;
  bool is_online = true;             // false if the resource that has the name or address is not online
  bool is_cut_off = false;           // a split or a network fault separates the caller from the computer
  std::optional<NameMatch> match{};  // set if the name is that of a cluster or role

  bool answers() const { return is_online && !is_cut_off && !status.computer.is_off; }
};

// Finds the computer that answers to a name or address. `default_domain` applies to computers that have no domain of
// their own or from their cluster. An error means that the state cannot be read, so the caller must not treat the name
// as a real host either.
Result<NamedComputer> find_computer(Engine& engine, const std::string& name, const std::string& default_domain);

// Checks that a request can reach the named computer. Fails with RpcServerUnavailable if the computer is off or the
// role's name is offline. Other obstacles, such as a split, fail only in strict mode, and otherwise warn. `call` names
// the request in the warning.
Status check_reachable(Engine& engine, const NamedComputer& named, const std::string& call);

}  // namespace clus::engine
