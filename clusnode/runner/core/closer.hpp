#pragma once
// Closes the leases (`model::Shift`) that are no longer renewed. Every daemon has a Closer, which uses only its own
// clock. Missing a renewal, or seeing it late, cannot close a lease early: the closing transaction is guarded on the
// last renewal seen.
#include <map>
#include <optional>

#include "runner/core/pulse.hpp"

namespace clus::runner {

// Returns the least time after the lease timeout (`hold_ms`) before a lease is closed. That covers the time the kernel
// needs to kill the runner's processes, and two clocks whose rates are off by 0.1 % each.
constexpr Millis margin_ms(Millis hold_ms) { return 250 + hold_ms / 500; }

class Closer {
 public:
  struct Closing {
    store::Txn txn;  // closes the expired leases; if one has changed meanwhile, reads all renewals instead
    std::vector<model::Shift> shifts;
  };

  void see(const store::Event& event, Millis now_ms);  // records a renewal or its deletion; ignores other keys
  void see_all(const store::RangeResult& pulses, Millis now_ms);
  bool knows(const model::Shift& shift) const;

  // Returns when to close the next lease, unless a renewal arrives. Leases that expire moments apart are closed
  // together, so that a dead machine's groups do not go to another that died with it.
  std::optional<Millis> next_ms() const;
  std::optional<Closing> due(Millis now_ms) const;
  void hear(const Closing& closing, const store::TxnResult& result, Millis now_ms);

 private:
  struct Seen {
    Pulse pulse;
    store::Revision revision = 0;
    Millis due_ms = 0;
  };

  void see_pulse(const store::Kv& row, Millis now_ms);

  std::map<std::string, Seen> seen_;  // the last renewal of each machine, by its key in the store
};

}  // namespace clus::runner
