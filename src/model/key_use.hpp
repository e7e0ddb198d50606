#pragma once
// Classifies store keys by purpose, so that a nearly full store can decide which writes to accept.
#include <string_view>

namespace clus::model::keys {

enum class Use {
  Data,       // the cluster registry with its objects, and all unknown keys
  Running,    // run-time state, timers and running calls, which grow only with the number of objects
  Index,      // index entries; the capacity check looks at the indexed rows instead
  Signature,  // sequence keys, which every commit overwrites, so they do not grow
};

Use use_of(std::string_view key);

}  // namespace clus::model::keys
