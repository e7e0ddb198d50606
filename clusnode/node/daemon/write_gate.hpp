#pragma once
// Commits a client's transaction to etcd, after checking the site's quota and limiting etcd's history.
#include <memory>
#include <mutex>

#include "node/daemon/admission.hpp"
#include "node/site/history_limiter.hpp"
#include "node/site/room.hpp"
#include "replica/replica.hpp"

namespace clus::node {

// Commits programs' transactions within the site's capacity limits. Thread-safe.
class WriteGate {
 public:
  // `folder` is the directory of the local replica, which the quota checks read.
  WriteGate(store::Replica& replica, const std::string& folder, const Room& room);

  Result<store::TxnResult> txn(const store::Txn& txn);

 private:
  store::Replica& replica_;
  const Room& room_;
  const std::unique_ptr<store::Store> copy_;
  Admission admission_{*copy_};
  HistoryLimiter limiter_{replica_.origin()};
  // Serializes large writes, so that each capacity check includes the previous write, and small writes can interleave.
  std::mutex large_;
};

}  // namespace clus::node
