#pragma once
// Reads the objects of one kind in pages, for callers that can usually stop early.
#include <cstddef>
#include <string>

#include "model/ground/keys.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Passes each object's registry key to `is_enough`, in store order, until the callback returns true. Objects that this
// transaction has created are not visited.
template <class IsEnough>
void read_objects_until(Transaction& tx, const std::string& cluster_id, ObjectKind kind, IsEnough&& is_enough) {
  std::string from = keys::reg_objects(cluster_id, kind);
  const std::string end = store::prefix_end(from);
  for (std::size_t limit = 4;; limit *= 4) {
    const auto page = tx.first_keys(from, end, limit);
    tx.foresee(page);
    for (const std::string& key : page)
      if (const auto record = tx.read(key); record && is_enough(*record)) return;
    if (page.size() < limit) return;
    from = page.back() + '\0';
  }
}

}  // namespace clus::model
