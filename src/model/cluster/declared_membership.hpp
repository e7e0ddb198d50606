#pragma once
// Sets the states and votes of several simulated nodes at once, as declared in a cluster file for `clusctl apply`.
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "membership/facts.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

inline constexpr std::uint32_t kMostDeclaredLosses = 1'000;

struct DeclaredNode {
  std::uint32_t number = 0;
  std::optional<membership::Service> service{};  // if empty, the cluster service keeps its state
  bool is_split_off = false, is_quarantined = false, is_cleared = false;
  std::uint32_t losses = 0;  // the number of recent failures that count toward quarantine
};

struct DeclaredVotes {
  std::set<std::uint32_t> nodes{};
  bool witness = false;
};

// Sets the declared node states and votes in one commit. Without `votes`, the votes are recomputed. New quarantines and
// failure records start now, and declaring a node down does not count as a failure. Forced quorum ends at once if the
// members have a majority. Fails with NodeNotFound, with NotSupported for a real cluster, and with InvalidState if
// quorum would be lost or a node with a cleared configuration would return.
Status declare_membership(Context context, const std::string& cluster_id, const std::vector<DeclaredNode>& nodes,
                          const std::optional<DeclaredVotes>& votes, std::optional<bool> is_forced);

}  // namespace clus::model
