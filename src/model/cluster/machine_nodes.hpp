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

// Callback that returns whether a machine's heartbeat key has been missing for long enough to declare the machine lost.
// `arrived` is the store revision at which the machine last created that key.
using IsLost = std::function<bool(const std::string& machine, store::Revision arrived)>;

struct NodeChange {
  // Why a node changes. ShiftEnded: its machine's lease ended. The node stays up with Noted (a new lease or boot id is
  // recorded) and RunnerLeft (the machine no longer runs real resources).
  enum class Why { Came, Lost, Rebooted, ShiftEnded, Noted, RunnerLeft };
  const NodeView* node;
  Why why;
};

// Compares the nodes with their machines' heartbeats and leases, and returns the next batch of state changes, without
// applying it. Nodes that come up are returned before nodes that go down, so that votes are gained before any are lost.
Result<std::vector<NodeChange>> compare_with_machines(Context context, const ClusterView& view, const IsLost& is_lost);

// Commits and returns the changes that compare_with_machines() finds, and updates votes and groups accordingly.
Result<std::vector<NodeChange>> follow_machines(Context context, const ClusterView& view, const IsLost& is_lost);

}  // namespace clus::model
