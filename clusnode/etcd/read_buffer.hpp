#pragma once
// Undoes the lasting slowdown that a large deletion causes in etcd 3.4 and 3.5.
//
// A member keeps recent writes in a buffer, which grows to the rows of the largest transaction. Reads copy the whole
// buffer, even its unused part, and so do guarded writes in 3.4 (etcd-io/etcd, pull request 16508). After 100,000 rows,
// that is 5 MB for each request, which can delay renewals until leases expire. The member frees the buffer only when it
// commits without having written a key, and renewals keep that from happening.
#include <mutex>
#include <thread>
#include <vector>

#include "net/address.hpp"
#include "store/store.hpp"

namespace clus::store::etcd {

// Returns whether a transaction has enlarged etcd's read buffer, by deleting more rows than any transaction can put.
bool has_inflated_buffers(const TxnResult& result);

// Makes etcd members free their read buffers, by forcing commits that change no key, revision or history. Runs in the
// background for up to kPatience, and ignores errors, because a missed member only stays slow. Thread-safe.
class BufferShrinker {
 public:
  // Starts shrinking the members' buffers in the background, after waiting for any previous run.
  void start(const std::vector<net::Address>& members) noexcept;

 private:
  std::mutex mutex_;
  std::vector<std::jthread> requests_;
};

}  // namespace clus::store::etcd
