#pragma once
// Brings nodes that are real machines up and down according to their heartbeat keys:
//
//   node's row                 heartbeat key              the node
//   Up                         missing for long enough    goes down
//   Up                         from another boot          goes down, and comes up in the next step
//   Down                       present                    comes up
//   Down by take_nodes_down()  from the same boot         stays down
//   Down, with no network      present                    comes up once it has a network: see membership/derive.hpp
//   Joining, or with a timer   any                        is left to its setup call, or to settle()
//
// In a real cluster, the lease (Shift) of the machine's resource runner takes precedence, if there is one:
//
//   node's row                 lease                      the node
//   Up                         closed                     goes down
//   Up                         a different lease          goes down, and comes up in the next step
//   Up without a lease         open                       stays up, and records the lease
//   Up with a lease            gone: there is no runner   stays up; its real resources fail
//   Down                       open                       comes up, with the exceptions of the first table
#include <functional>
#include <string>
#include <vector>

#include "model/cluster/view.hpp"

namespace clus::model {

// A predicate: whether a machine's heartbeat key has been missing for long enough to declare it lost. `arrived` is the
// revision at which the machine last created that key.
using IsLost = std::function<bool(const std::string& machine, store::Revision arrived)>;

struct NodeChange {
  // With Noted and RunnerLeft, the node stays up.
  enum class Why { Came, Lost, Rebooted, ShiftEnded, Noted, RunnerLeft };
  const NodeView* node;
  Why why;
};

// Compares the nodes with their machines' heartbeats and leases, and returns the next batch of changes: nodes that come
// up, or else nodes that go down, or else nodes that stay up. This order adds votes before any are lost. Reads only the
// local replica.
Result<std::vector<NodeChange>> compare_with_machines(Context context, const ClusterView& view, const IsLost& is_lost);

// Commits and returns the changes that compare_with_machines() finds, and updates votes and groups accordingly.
Result<std::vector<NodeChange>> follow_machines(Context context, const ClusterView& view, const IsLost& is_lost);

}  // namespace clus::model
