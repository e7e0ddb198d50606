#pragma once
// What a port has to load and to work out for its registrations.

namespace clus::notify {

// How much of a cluster is kept in memory.
enum class Detail {
  Nodes,   // the cluster itself with its nodes, networks, interfaces and resource types
  Drains,  // also the run-time rows of drained groups, from which properties of nodes are derived
  Groups,  // all objects
};

// Events that are many, or costly to find, are left out unless somebody has registered for them.
struct Interest {
  bool groups = false;    // groups, resources and sets. Without them a node still tells which groups it gains and loses
  bool registry = false;  // keys of the registry
  bool derived = false;   // properties and possible owners that change although nobody sets them

  Detail detail() const {
    if (groups) return Detail::Groups;
    return derived ? Detail::Drains : Detail::Nodes;
  }
  Interest with(Interest other) const {
    return {groups || other.groups, registry || other.registry, derived || other.derived};
  }
  bool covers(Interest other) const { return with(other) == *this; }
  bool operator==(const Interest&) const = default;
};

}  // namespace clus::notify
