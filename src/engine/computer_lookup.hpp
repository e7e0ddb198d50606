#pragma once
// Looks up whether a host name is simulated, and which computer answers to it (see name_match.hpp). The name of a
// cluster or role resolves to its owner node. Real machines are never simulated. Thread-safe.
//
// Front ends, such as WMI and PowerShell, ask through the test operation "computer status". They must not pass a
// simulated name to the operating system: in a cluster exported from production, a real server has that name, too.
#include <string>
#include <vector>

#include "engine/name_match.hpp"
#include "model/state/computers/inventory.hpp"

namespace clus::engine {

struct NamedComputer {
  enum class Kind { Computer, Cluster, Role };

  model::ComputerStatus status;  // the computer that answers to the name
  std::string host_name{};  // the name without its domain, or the IP address if a cluster or role was given by address
  Kind kind = Kind::Computer;
  std::string domain{};
  std::vector<std::string> addresses{};  // the IP addresses, if the name is that of a cluster or role
  bool is_simulated = false;
  bool is_online = true;             // false if the resource that has the name or address is not online
  bool is_cut_off = false;           // a network partition or fault separates the caller from the computer
  std::optional<NameMatch> match{};  // set if the name is that of a cluster or role

  bool answers() const { return is_online && !is_cut_off && !status.computer.is_off; }
};

// Finds the computer that answers to a name or address. `default_domain` applies if neither the computer nor its
// cluster has a domain. Fails if the state is unreadable; the name may then be simulated, so must not be contacted.
Result<NamedComputer> find_computer(Engine& engine, const std::string& name, const std::string& default_domain);

// Checks that a request can reach the named computer. Fails with RpcServerUnavailable if the computer is off or the
// role's name is offline, or no network connects the two computers.
Status check_reachable(Engine& engine, const NamedComputer& named, const std::string& call);

}  // namespace clus::engine
