#pragma once
// What a port has to load and to work out for its registrations.

namespace clus::notify {

// How much of a cluster is kept in memory. Each has all of the one before.
enum class Detail {
  ChangedNodes,  // the cluster itself, and each node from its first change on
  Nodes,         // all nodes, networks, interfaces and resource types
  Drains,        // the run-time rows of groups, from which properties of nodes are derived
  Groups,        // all objects
};

// Events that are many, or costly to find, are left out unless somebody has registered for them.
struct Interest {
  bool groups = false;    // groups, resources and sets. Without them a node still tells which groups it gains and loses
  bool registry = false;  // keys of the registry
  bool derived = false;   // properties and possible owners that change although nobody sets them
  bool cluster = false;   // the cluster's own events, networks, interfaces and resource types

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
