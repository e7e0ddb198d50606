#pragma once
// A helper for reading a value from a consistent snapshot of one cluster.
#include <string>
#include <utility>

#include "model/ground/keys.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Runs `read` in a read-only transaction over the cluster, and returns its result. `read` maps Transaction& to
// Result<T>.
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
