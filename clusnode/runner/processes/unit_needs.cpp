#include "runner/processes/unit_needs.hpp"

#include <algorithm>
#include <initializer_list>
#include <vector>

#include "base/contains.hpp"

namespace clus::runner::processes {
namespace {

// Visits once each unit that is reachable from `first` through the relations. `enters` returns whether to follow a
// unit's own relations.
void walk_units(const Unit& first, std::initializer_list<const char*> relations,
                const std::function<bool(const std::string&)>& enters) {
  UnitNames seen{first.name()};
  for (std::vector<std::string> open{first.name()}; !open.empty();) {
    const Unit unit = first.other(std::move(open.back()));
    open.pop_back();
    for (const char* relation : relations) {
      try {
        for (const std::string& next : unit.list(relation))
          if (seen.insert(next).second && enters(next)) open.push_back(next);
      } catch (const BusRefusal&) {  // an older systemd lacks some relations
      }
    }
  }
}

// Returns whether the target is reached at every boot. That includes network-online.target, which the runner's unit
// pulls in.
bool is_boot_target(const std::string& name) {
  return name == "sysinit.target" || name == "basic.target" || name == "multi-user.target" ||
         name == "network-online.target";
}

// Returns whether the mount is of a network block device, such as iSCSI or RBD, which /etc/fstab marks with _netdev.
// NFS has no device, and does not count.
bool is_on_network_disk(const Unit& mount) {
  return contains(mount.list("After"), "remote-fs-pre.target") && mount.source_of_mount().starts_with("/dev/");
}

// Returns whether the machine starts the unit at boot, independently of the `listed` units. A mount that only a service
// or an automount pulls in does not count, because that is typical of a shared disk. A network disk counts only if root
// has added it to multi-user.target.
bool starts_at_boot(const Unit& unit, const UnitNames& listed) {
  const std::string default_target = unit.other("default.target").get("Id");
  const bool is_mount = unit.name().ends_with(".mount");
  if (is_mount && is_on_network_disk(unit)) return contains(unit.list("WantedBy"), "multi-user.target");
  bool starts = false;
  walk_units(unit, {"WantedBy", "RequiredBy", "BoundBy", "UpheldBy", "TriggeredBy"}, [&](const std::string& name) {
    starts = starts || is_boot_target(name) || name == default_target;
    return !starts && !listed.contains(name) && (!is_mount || name.ends_with(".target") || name.ends_with(".mount"));
  });
  return starts;
}

// Returns whether the unit is a service, mount or swap area with a unit file. systemd cannot start a mount that it
// knows only from the kernel, such as an agent's.
bool may_hold_data(const Unit& unit) {
  const std::string& name = unit.name();
  return (name.ends_with(".service") || name.ends_with(".mount") || name.ends_with(".swap")) &&
         !unit.get("FragmentPath").empty();
}

}  // namespace

UnitNames unmanaged_needs(const Unit& unit, const UnitNames& listed) {
  UnitNames found;
  walk_units(unit, {"Requires", "Wants", "BindsTo", "Upholds", "Triggers"}, [&](const std::string& name) {
    if (is_boot_target(name) || listed.contains(name) || name == "-.mount") return false;
    if (name.ends_with(".slice") || name.ends_with(".scope") || name.ends_with(".device")) return false;
    const Unit other = unit.other(name);
    if (other.get("LoadState") != "loaded" || starts_at_boot(other, listed)) return false;
    if (may_hold_data(other)) found.insert(name);
    return true;
  });
  return found;
}

std::string describe_unmanaged(const std::string& unit, const std::string& needed) {
  const bool is_service = needed.ends_with(".service");
  return unit + " pulls in " + needed + ", which the cluster does not stop, so two nodes can have it at once. " +
         (is_service ? "If it uses the role's data, add it to the role as a Generic Service, and allow it. "
                     : "If it is on shared storage, remove it from /etc/fstab or delete its unit, and let a resource "
                       "of the role activate it, such as the Filesystem agent. ") +
         "If every node may have it, start it at boot: systemctl add-wants multi-user.target '" + needed + "'" +
         (is_service ? "" : " && clusnode sync-units");
}

}  // namespace clus::runner::processes
