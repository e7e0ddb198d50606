#pragma once
// Adds a role: addresses, a name that needs one of them, disks, and a main resource that needs the name and the disks.
//
//                       Defaults::Windows                      Defaults::Minimal
//   addresses           also by DHCP, on each client network   only the given ones
//   network name        that of the role, unless given         only if given
//   resource names      as by Microsoft's cmdlets              the role's name, and "IP Address", "Name" or "Service"
//   working directory   the program's folder                   /
//   afterwards          online                                 offline
//
// In a real cluster, a role keeps failing over with either: Windows would give up for an hour.
#include "tasks/parts.hpp"

namespace clus::tasks {

struct RoleRequest {
  std::string name{};
  DWORD kind = ClusGroupTypeUnknown;  // the CLUSGROUP_TYPE that selects the main resource
  std::optional<DWORD> group_type{};  // if it is another one
  Defaults defaults = Defaults::Windows;
  std::string program{}, arguments{};  // the service, command line or script
  std::string health_check{};
  std::string network_name{};
  Texts addresses{}, ignored_networks{}, disks{}, checkpoints{}, preferred_owners{};
  std::optional<std::uint32_t> wait_s{};
  // Stores the private properties of the main resource, for a front end that adds the user's.
  std::function<void(const Handle&, const Settings&)> configure = set_private;
};

// Returns its group. A role that fails to start stays, with a warning.
Handle add_role(const Caller& caller, const Handle& cluster, const RoleRequest& request);

void set_preferred_owners(const Handle& group, const Texts& nodes);

}  // namespace clus::tasks
