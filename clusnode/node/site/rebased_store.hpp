#pragma once
// A store wrapper that offsets all revisions, so that they keep increasing after a restore into a new etcd.
#include <memory>

#include "store/store.hpp"

namespace clus::node {

// Returns a view of `inner` that adds `base` to every revision. Revisions up to `base` appear compacted.
std::unique_ptr<store::Store> rebase(std::unique_ptr<store::Store> inner, store::Revision base);

}  // namespace clus::node
