#pragma once
// Which changes of programs a site takes. A site that is full takes no more data, but all that runs its clusters or
// frees room. The changes of the daemons themselves are not judged.
#include <mutex>

#include "node/site/capacity.hpp"
#include "store/store.hpp"

namespace clus::node {

// Returns the keys and values that a transaction carries to etcd, whichever branch it takes.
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
  bool has_reserve(const store::Size& state, const Capacity& capacity);

  store::Store& copy_;
  std::mutex mutex_;
  store::Size smallest_full_;  // since the site became full; zeros: it is not
};

}  // namespace clus::node
