#include "node/daemon/write_gate.hpp"

#include <algorithm>

#include "store/copy/copy_store.hpp"
#include "store/rules.hpp"

namespace clus::node {

WriteGate::WriteGate(store::Replica& replica, const std::string& folder, const Room& room)
    : replica_(replica),
      room_(room),
      copy_(store::make_copy_store(folder, {std::shared_ptr<void>(), &replica.origin()})) {}

Result<store::TxnResult> WriteGate::txn(const store::Txn& txn) {
  // A write counts as large, and is serialized, if it exceeds both 64 KiB and 1/1024 of the quota.
  constexpr std::int64_t kSmall = 64 << 10, kSmallParts = 1'024;
  if (!store::writes(txn)) return copy_->txn(txn);
  if (!replica_.wait(0, 0)) {  // the replica is stale; a dummy read waits for it, or reports why it cannot
    if (const auto read = copy_->range({.key = store::Bytes(store::kNoEnd)}); !read) return read.error();
  }
  const Capacity capacity = room_.of_site();
  const std::int64_t bytes = bytes_carried(txn);
  std::unique_lock alone(large_, std::defer_lock);
  if (bytes > std::max(kSmall, capacity.bytes / kSmallParts)) alone.lock();
  const store::Usage usage = replica_.usage();
  if (const Status taken = admission_.judge(txn, usage.state, capacity); !taken) return taken.error();
  // Compact etcd if enough has been written. Ignore a failure, because the next compaction catches up.
  (void)limiter_.shorten_history(usage.written, replica_.revision(), capacity.history_bytes);
  limiter_.thin_out(bytes);
  return copy_->txn(txn);
}

}  // namespace clus::node
