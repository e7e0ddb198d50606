#pragma once
// Summarizes a notification port's registrations, to decide how much cluster state to load and which events to compute.

namespace clus::notify {

// How much of a cluster a notification port keeps in memory. Each level includes the previous one.
enum class Detail {
  ChangedNodes,  // keeps only the cluster object, and those nodes that have changed
  Nodes,         // also keeps all nodes, networks, interfaces and resource types
  Drains,        // also keeps the run-time state of groups, to compute a node's drain status
  Groups,        // keeps all objects, including groups, resources and group sets
};

// The categories of events that a notification port has registered for. Used to avoid computing costly events that
// nobody wants.
struct Interest {
  // Whether the port wants events of groups, resources or group sets. A node's GROUP_GAINED and GROUP_LOST do not
  // count.
  bool groups = false;
  bool registry = false;  // whether the port wants events of cluster registry keys
  bool derived = false;   // whether the port wants changes of computed properties, or of implicit possible owners
  bool cluster = false;   // whether the port needs all nodes, networks, interfaces and resource types in memory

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
