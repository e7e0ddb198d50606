#pragma once
// Nodes that are members and come and go: by themselves as time passes, or because somebody wants to see what happens.
// Each command changes a fact. membership/derive.hpp says what follows from it.
#include <functional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Lets a simulator fail a node's attempt to join, by returning an error. Without it, only the stored state decides.
using Rejoin = std::function<Error(const std::string& node)>;

// Applies every transition that is due, each as of its time and in their order. Members whose time has come are up, or try again
// as their create has said, or else every `again_ms`. A witness that is missing for the quorum is tried.
// Groups and resources go on.
Status settle(Context context, const std::string& cluster_id, std::int64_t again_ms, const Rejoin& rejoin = {});

// The nodes are off until they are brought up, all in one moment: what ran there runs elsewhere, unless they take the quorum
// with them. NodeNotFound; NodeAlreadyDown.
Status take_nodes_down(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);

// The same, but their computers run.
Status shut_nodes_down(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);

// They are up, and take groups again unless they are paused. NodeNotFound; NodeAlreadyUp; NodeUnreachable: a machine has no
// alive key, or its shift is closed. One that is split off or disconnected (NodeUnreachable), or that is in quarantine (NodeQuarantined),
// joins when that ends. JoinInProgress: a setup call is adding the node.
Status bring_nodes_up(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);

// The same, and their quarantine ends.
Status release_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);

// Takes down a node that says goodbye: the others take over its vote. InvalidState: they would have no quorum all the same.
Status stop_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);

// The nodes are up, and the cluster runs with those that are, also as a minority. NodeNotFound; NodeUnreachable; JoinInProgress.
Status force_nodes_up(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);

// As few of the nodes as it takes are down, and the cluster with them; every node that is down is up again, and the cluster with
// them, also when only a witness that had failed was missing. NodeAlreadyDown, NodeAlreadyUp: there is none to be taken, or to
// be brought.
Status cut_quorum(Context context, const std::string& cluster_id);
Status restore_quorum(Context context, const std::string& cluster_id);

// As restore_quorum(), but by an administrator, who cannot switch a simulated computer on.
Status start_cluster(Context context, const std::string& cluster_id);

// As restore_quorum(). If there is no quorum even then, those that are up get all votes. Both start the nodes that they can, and
// fail as bring_nodes_up() only if that has not helped.
Status force_quorum(Context context, const std::string& cluster_id);

// Separates these nodes from the others. NodeNotFound. InvalidParameter: a side is empty. InvalidState: there is a split already.
// NotSupported: the cluster is real.
Status split_nodes(Context context, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers);
Status heal_split(Context context, const std::string& cluster_id);   // InvalidState: there is no split

}  // namespace clus::model
