#include "keeper/fenced_store.hpp"

#include "store/rules.hpp"

namespace clus::keeper {

Result<store::TxnResult> FencedStore::txn(const store::Txn& txn) {
  if (!store::writes(txn)) return inner_.txn(txn);
  store::Txn fenced = txn;
  fenced.guards.push_back(fence_);
  fenced.otherwise.emplace_back(store::Range{.key = fence_.key});
  auto result = inner_.txn(fenced);
  if (!result || result->succeeded) return result;
  const auto& found = std::get<store::RangeResult>(result->responses.back()).kvs;
  if (found.empty() || found.front().value != fence_.value) return Error::Aborted;
  result->responses.pop_back();
  return result;
}

}  // namespace clus::keeper
