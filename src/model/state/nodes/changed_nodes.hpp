#pragma once
// Which nodes of a cluster have changed between two of its commits. The store's log of changes tells it, so the answer
// holds whichever library has written, and takes no longer in a large cluster.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "model/transaction.hpp"
#include "store/store.hpp"

namespace clus::model {

inline constexpr std::size_t kManyNodes = 32;  // fewer are read faster than the log

// A state of a cluster, by its key keys::seq(). The signature tells it from that of a store which was restored.
struct SignedRevision {
  store::Revision revision = 0;  // 0: the key is missing
  std::string signature{};
  bool operator==(const SignedRevision&) const = default;
};

SignedRevision last_commit(Transaction& tx, const std::string& cluster_id);

// Returns the numbers of the nodes whose key or run-time row was written or erased. Nothing: the log does not tell it,
// or reading all of the cluster's `nodes` is faster.
std::optional<std::set<std::uint32_t>> changed_nodes(store::Store& store, const std::string& cluster_id,
                                                     const SignedRevision& from, const SignedRevision& to,
                                                     std::size_t nodes);

}  // namespace clus::model
