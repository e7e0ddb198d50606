#pragma once
// Reads something of a cluster as it stands at one moment.
#include <string>
#include <utility>

#include "model/keys.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Returns what `read`, a function from Transaction& to Result<T>, returns.
template <class T, class Read>
Result<T> look(Context context, const std::string& cluster_id, Read&& read) {
  T found{};
  const Status done = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    Result<T> result = read(tx);
    if (!result) return result.error();
    found = *std::move(result);
    return {};
  });
  if (!done) return done.error();
  return found;
}

}  // namespace clus::model
