#include "node/site/history_limiter.hpp"

#include <algorithm>
#include <atomic>
#include <thread>
#include <utility>
#include <vector>

namespace clus::node {
namespace {

constexpr char kMissingKey[] = "site/nothing";

}  // namespace

// Deletes a missing key, to test whether etcd accepts writes. The guard makes this a Txn request, which etcd checks
// against its quota; a bare deletion would skip that check.
Status propose_nothing(store::Store& origin) {
  return origin.txn({.guards = {{.key = kMissingKey}}, .then = {store::Delete{kMissingKey}}}).error();
}

void HistoryLimiter::thin_out(std::int64_t bytes) {
  constexpr std::int64_t kAtOnce = 16;  // concurrent empty writes, which share one disk sync
  std::atomic<std::int64_t> owed = 0;
  {
    const std::lock_guard lock(mutex_);
    excess_ = std::max<std::int64_t>(excess_ + bytes - kBytesPerChange, 0);
    if (excess_ <= kBurst) return;
    owed = (excess_ - kBurst) / kBytesPerChange;
    excess_ -= owed * kBytesPerChange;
  }
  const auto pay = [&] {
    while (owed-- > 0) {
      // Give up after a failure. If the cause persists, the caller's own write reports it.
      if (!origin_.txn({.then = {store::Delete{kMissingKey}}})) owed = 0;
    }
  };
  std::vector<std::jthread> threads;
  for (std::int64_t count = std::min(kAtOnce, owed.load()); count > 1; --count) threads.emplace_back(pay);
  pay();
}

Status HistoryLimiter::shorten_history(std::int64_t written, store::Revision revision, std::int64_t kept_bytes) {
  Mark last;
  {
    const std::lock_guard lock(mutex_);
    if (mark_.revision == 0 || written < mark_.written || revision < mark_.revision) mark_ = {written, revision};
    if (written - mark_.written < kept_bytes) return {};
    last = std::exchange(mark_, {written, revision});
  }
  return origin_.compact(last.revision);
}

Status HistoryLimiter::drop_renewals(store::Revision revision, std::int64_t kept_bytes) {
  // The size of one lease renewal in etcd's database, and the fraction (1/kSteps) of the kept history that must
  // accumulate before a compaction.
  constexpr std::int64_t kRenewalBytes = 256, kSteps = 10;
  const store::Revision kept = std::min(store::Kept().revisions, kept_bytes / kRenewalBytes), first = revision - kept;
  if (first - dropped_ <= kept / kSteps) return {};
  const Status done = origin_.compact(first);
  if (done) dropped_ = first;
  return done;
}

}  // namespace clus::node
