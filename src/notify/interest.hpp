#pragma once
// Summarizes a notification port's registrations, to decide how much cluster state to load and which events to compute.

namespace clus::notify {

// How much of a cluster a notification port keeps in memory. Each level includes the previous one.
enum class Detail {
  ChangedNodes,  // only the cluster itself, and each node once it has changed
  Nodes,         // adds all nodes, networks, interfaces and resource types
  Drains,        // adds the run-time state of groups, which is needed to compute a node's drain status
  Groups,        // adds groups, resources and group sets, and so has all objects
};

// The categories of events that a notification port has registered for. Other categories are skipped where they are
// numerous, or costly to compute.
struct Interest {
  // Events of groups, resources and group sets; not needed for a node's GROUP_GAINED or GROUP_LOST.
  bool groups = false;
  bool registry = false;  // events of cluster registry keys
  bool derived = false;   // changes of computed properties, and implicit changes of possible owners
  bool cluster = false;   // events of the cluster itself, networks, interfaces and resource types

  Detail detail() const {
    if (groups) return Detail::Groups;
    if (derived) return Detail::Drains;
    return cluster ? Detail::Nodes : Detail::ChangedNodes;
  }
  Interest with(Interest other) const {
    return {groups || other.groups, registry || other.registry, derived || other.derived, cluster || other.cluster};
  }
  bool covers(Interest other) const {
    return detail() >= other.detail() && (registry || !other.registry) && (derived || !other.derived);
  }
  bool operator==(const Interest&) const = default;
};

}  // namespace clus::notify
