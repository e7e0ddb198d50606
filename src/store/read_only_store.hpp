#pragma once
// A wrapper that makes a store read-only.
#include <memory>
#include <string>

#include "store/store.hpp"

namespace clus::store {

// Returns a store that reads from `rows`. Writes fail with AccessDenied, with `why` as the explanation.
std::unique_ptr<Store> make_read_only(std::unique_ptr<Store> rows, std::string why);

}  // namespace clus::store
