#pragma once
// Sets the facts of several nodes at once, as a cluster file describes them.
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "membership/facts.hpp"
#include "model/transaction.hpp"

namespace clus::model {

inline constexpr std::uint32_t kMostDeclaredLosses = 1'000;

struct DeclaredNode {
  std::uint32_t number = 0;
  std::optional<membership::Service> service{};  // nothing: the service keeps its state
  bool is_split_off = false, is_quarantined = false, is_cleared = false;
  std::uint32_t losses = 0;  // that count toward quarantine
};

struct DeclaredVotes {
  std::set<std::uint32_t> nodes{};
  bool witness = false;
};

// A new quarantine or loss begins now. A node that goes down by this is not counted as lost. Without `votes` the members
// elect. A forced quorum ends at once if they are a majority. NodeNotFound. NotSupported: the cluster is real.
// InvalidState: the cluster would lose its quorum.
Status declare_membership(Context context, const std::string& cluster_id, const std::vector<DeclaredNode>& nodes,
                          const std::optional<DeclaredVotes>& votes, std::optional<bool> is_forced);

}  // namespace clus::model
