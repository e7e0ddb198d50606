#pragma once
// A shift as its runner holds it. The runner may act until the hold time after it *sent* the last renewal that has
// succeeded. A shift that has run out is never resumed. Times are those of the runner's own clock.
#include "runner/core/pulse.hpp"

namespace clus::runner {

class Tenure {
 public:
  // It may be sent several times, and arrive at any time or never.
  struct Renewal {
    store::Txn txn;
    Millis until_ms = 0;  // what it grants
  };

  Tenure(std::string machine, std::string id);

  const model::Shift& shift() const { return pulse_.shift; }

  // `last` is the revision of the machine's last shift, which is closed; 0: there is none.
  Renewal opening(store::Revision last, Millis now_ms, Millis hold_ms);
  Renewal renewal(Millis now_ms, Millis hold_ms);
  void hear(const Renewal& renewal, const store::TxnResult& result, Millis now_ms);

  Millis until_ms() const { return until_ms_; }
  bool may_act(Millis now_ms) const { return now_ms < until_ms_; }

  // For a runner that has stopped everything.
  store::Txn closing() const;

 private:
  Pulse pulse_;
  Millis asked_until_ms_ = 0;  // by any renewal, whatever has become of it
  Millis until_ms_ = 0;
  bool has_begun_ = false;
};

// Takes the node down while the shift still stops what it runs. So no group waits for the slowest one.
store::Txn notice_of_end(model::Shift shift);

}  // namespace clus::runner
