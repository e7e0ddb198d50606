#pragma once
// Adds a role: IP addresses, a network name that depends on any of them, disks, and a main resource (such as a Generic
// Service) that depends on the name and the disks.
//
//                       Defaults::Windows                      Defaults::Minimal
//   addresses           also by DHCP, on each client network   only the given ones
//   network name        that of the role, unless given         only if given
//   resource names      as by Microsoft's cmdlets              the role's name, and "IP Address", "Name" or "Service"
//   working directory   the program's folder                   /
//   afterwards          online                                 offline
//
// On real machines, FailoverThreshold is made unlimited, because by default a failing role stays down for an hour.
#include "tasks/parts.hpp"

namespace clus::tasks {

struct RoleRequest {
  std::string name{};
  DWORD kind = ClusGroupTypeUnknown;  // the CLUSGROUP_TYPE that decides which main resource the role gets
  std::optional<DWORD> group_type{};  // the type of the new group, if it differs from `kind`
  Defaults defaults = Defaults::Windows;
  std::string program{}, arguments{};  // `program` is a service name, program or script; `arguments` go to a program
  std::string health_check{};
  std::string network_name{};
  Texts addresses{}, ignored_networks{}, disks{}, checkpoints{}, preferred_owners{};
  std::optional<std::uint32_t> wait_s{};
  // Sets the main resource's private properties. clusctl replaces this function to add the properties of --set.
  std::function<void(const Handle&, const Settings&)> configure = set_private;
};

// Adds a role, and returns its group. If the role fails to come online, keeps the role and warns.
Handle add_role(const Caller& caller, const Handle& cluster, const RoleRequest& request);

void set_preferred_owners(const Handle& group, const Texts& nodes);

}  // namespace clus::tasks
