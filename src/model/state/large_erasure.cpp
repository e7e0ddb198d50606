#include "model/state/large_erasure.hpp"

namespace clus::model {

bool erase_surplus(Transaction& tx, const std::string& prefix) {
  constexpr std::size_t kBatchRows = 4'000;  // rows per transaction; small, because they are erased one by one
  constexpr std::size_t kMostBytes = 1 << 20;
  if (!tx.context().store.is_replicated()) return false;
  const auto keys = tx.first_keys(prefix, store::prefix_end(prefix), kMostRowsErasedAtOnce + 1);
  if (keys.size() <= kMostRowsErasedAtOnce) return false;
  for (std::size_t i = 0, bytes = 0; i < kBatchRows && bytes < kMostBytes; bytes += keys[i++].size()) tx.erase(keys[i]);
  return true;
}

}  // namespace clus::model
