#pragma once
// Classifies store keys by purpose, so that a nearly full store can decide which writes to accept.
#include <string_view>

namespace clus::model::keys {

enum class Use {
  Data,       // the cluster registry with its objects, and all other keys
  Running,    // run-time state, timers, histories and setup calls in progress
  Index,      // secondary index entries, which do not count as user data
  Signature,  // per-commit sequence keys, which are overwritten and so do not accumulate
};

Use use_of(std::string_view key);

}  // namespace clus::model::keys
