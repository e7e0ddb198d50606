#pragma once
// Many values of the registry at one moment.
#include <string>
#include <vector>

#include "model/registry/registry.hpp"

namespace clus::model::registry {

inline constexpr std::size_t kMaxReads = 8'000;

struct ReadCommand {
  std::string subkey, value;     // of the key that is read from; empty: the key itself, its default value
};

// One answer for each command, in order: the value, or FileNotFound (no such key or value), BadPathname... of the command
// alone. KeyDeleted: the key itself is no more. NoSystemResources: a limit of registry/limits.hpp.
Result<std::vector<Result<Value>>> read_all(Context context, const Key& key, const std::vector<ReadCommand>& commands);

}  // namespace clus::model::registry
