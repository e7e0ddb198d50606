#pragma once
// Nodes that are machines of a site follow their alive keys.
//
//   row                        alive key                  the node
//   Up                         missing for long enough    goes down
//   Up                         of another boot            goes down, and comes up in the next step
//   Down                       stands                     comes up
//   Down by take_nodes_down()  of the same boot           stays
//   Down, with no network      stands                     stays, and comes up when it has one: see membership/derive.hpp
//   Joining, or with a time    any                        stays: its setup call, or settle(), decides
//
// In a real cluster, a node whose machine has a shift follows that instead.
//
//   row                        shift                      the node
//   Up                         closed                     goes down
//   Up                         another one                goes down, and comes up in the next step
//   Up without a shift         open                       stays, and notes it
//   Up with a shift            gone: there is no runner   stays; its real resources fail
//   Down                       open                       comes up, with the same exceptions as above
#include <functional>
#include <string>
#include <vector>

#include "model/cluster/view.hpp"

namespace clus::model {

// Returns whether a machine without an alive key has been so for long enough. `arrived`: as in Presence.
using IsLost = std::function<bool(const std::string& machine, store::Revision arrived)>;

struct NodeChange {
  enum class Why { Came, Lost, Rebooted, ShiftEnded, Noted, RunnerLeft };  // it stays up by the last two
  const NodeView* node;
  Why why;
};

// Returns the next step for the nodes of a view: those that come up, or else those that go down, or else those that stay.
// So votes that are there count before any are lost. It reads once, and asks no other machine.
Result<std::vector<NodeChange>> compare_with_machines(Context context, const ClusterView& view, const IsLost& is_lost);

// Takes that step, with what follows for votes and groups, and returns it.
Result<std::vector<NodeChange>> follow_machines(Context context, const ClusterView& view, const IsLost& is_lost);

}  // namespace clus::model
