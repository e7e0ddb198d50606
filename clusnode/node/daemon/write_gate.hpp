#pragma once
// Admits a program's transaction to the site: checks the transaction, prepares etcd for its size, and commits it.
#include <memory>
#include <mutex>

#include "node/daemon/admission.hpp"
#include "node/site/history_limiter.hpp"
#include "node/site/room.hpp"
#include "store/copy/replica.hpp"

namespace clus::node {

// May be used from several threads.
class WriteGate {
 public:
  // `folder` has the copy of the replica.
  WriteGate(store::Replica& replica, const std::string& folder, const Room& room);

  Result<store::TxnResult> txn(const store::Txn& txn);

 private:
  store::Replica& replica_;
  const Room& room_;
  const std::unique_ptr<store::Store> copy_;
  Admission admission_{*copy_};
  HistoryLimiter limiter_{replica_.origin()};
  std::mutex large_;  // large changes go one by one: each is judged with the last, and small ones get in between
};

}  // namespace clus::node
