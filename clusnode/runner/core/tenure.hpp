#pragma once
// A Tenure is a runner's own view of its lease (`model::Shift`). The runner may act until one lease timeout after it
// *sent* its last successful renewal. An expired lease is never resumed. All times are on the runner's own clock.
#include "runner/core/pulse.hpp"

namespace clus::runner {

class Tenure {
 public:
  // A transaction that renews the lease. It may be sent several times, and may arrive at any time or never.
  struct Renewal {
    store::Txn txn;
    Millis until_ms = 0;  // when the lease expires if this renewal succeeds
  };

  Tenure(std::string machine, std::string id);

  const model::Shift& shift() const { return pulse_.shift; }

  // Returns the transaction that opens the lease. `last` is the revision of the machine's previous, closed lease, or 0
  // if there is none.
  Renewal opening(store::Revision last, Millis now_ms, Millis hold_ms);
  Renewal renewal(Millis now_ms, Millis hold_ms);
  void hear(const Renewal& renewal, const store::TxnResult& result, Millis now_ms);

  Millis until_ms() const { return until_ms_; }
  bool may_act(Millis now_ms) const { return now_ms < until_ms_; }

  // Returns the transaction that closes the lease. Send it only after all resources have stopped.
  store::Txn closing() const;

 private:
  Pulse pulse_;
  Millis asked_until_ms_ = 0;  // the latest expiry that any renewal has requested, successful or not
  Millis until_ms_ = 0;
  bool has_begun_ = false;
};

// Returns the transaction that announces the runner's shutdown. It marks the node down while resources are still
// stopping, so that each group can move without waiting for the slowest.
store::Txn notice_of_end(model::Shift shift);

}  // namespace clus::runner
