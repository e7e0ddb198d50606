#pragma once
// Which changes of programs a site takes. A site that is full takes no more data, but all that runs its clusters or
// frees room. The changes of the daemons themselves are not judged.
#include <mutex>

#include "node/site/capacity.hpp"
#include "store/store.hpp"

namespace clus::node {

// Returns what a transaction carries to etcd, whichever branch it takes. Rows count with their weight.
std::int64_t bytes_carried(const store::Txn& txn);

// May be used from several threads.
class Admission {
 public:
  explicit Admission(store::Store& copy) : copy_(copy) {}

  // Errors, each with a cause: DiskFull (the site is full), NoSystemResources (the change is too large by itself), and
  // those of reading the copy.
  Status judge(const store::Txn& txn, const store::Size& state, const Capacity& capacity);

 private:
  Status judge_reach(const store::Txn& txn, const store::Size& state);
  std::int64_t reserve_left(const store::Size& state, const Capacity& capacity);

  store::Store& copy_;
  std::mutex mutex_;
  std::int64_t capacity_ = 0, smallest_ = 0;  // the last capacity, and the least size of the state since it holds
};

}  // namespace clus::node
