#pragma once
// Enforces the site's storage quota on clients' writes. A full site rejects new data, but still accepts writes that
// start, stop or move resources, or free space. The daemons' own writes are not checked.
#include <mutex>

#include "node/site/capacity.hpp"
#include "store/store.hpp"

namespace clus::node {

// Returns the size of a transaction, with its guards and both branches. Each put includes the overhead of its row.
std::int64_t bytes_carried(const store::Txn& txn);

// Checks transactions against the site's capacity. Thread-safe.
class Admission {
 public:
  explicit Admission(store::Store& copy) : copy_(copy) {}

  // Checks whether the site can take `txn`. Fails with DiskFull if the site is full, NoSystemResources if the
  // transaction is too large, or an error from reading the local replica.
  Status judge(const store::Txn& txn, const store::Size& state, const Capacity& capacity);

 private:
  Status judge_reach(const store::Txn& txn, const store::Size& state);
  std::int64_t reserve_left(const store::Size& state, const Capacity& capacity);

  store::Store& copy_;
  std::mutex mutex_;
  std::int64_t capacity_ = 0, smallest_ = 0;  // the last quota, and the smallest state size since the quota changed
};

}  // namespace clus::node
