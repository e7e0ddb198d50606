#pragma once
// A store whose revisions begin above those of another history.
#include <memory>

#include "store/store.hpp"

namespace clus::node {

// Adds `base` to every revision. Those up to `base` count as compacted, and no key has one of them.
std::unique_ptr<store::Store> rebase(std::unique_ptr<store::Store> inner, store::Revision base);

}  // namespace clus::node
