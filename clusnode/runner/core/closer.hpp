#pragma once
// Closes the shifts whose pulses stand still. Every daemon has one, and goes by its own clock. What it has missed or
// seen late only makes it wait longer: a closing is guarded by the pulses that it has seen.
#include <map>
#include <optional>

#include "runner/core/pulse.hpp"

namespace clus::runner {

// Covers the time that the kernel takes to kill, and two clocks that are off by 0.1 % each.
constexpr Millis margin_ms(Millis hold_ms) { return 250 + hold_ms / 500; }

class Closer {
 public:
  struct Closing {
    store::Txn txn;  // when its guards fail, it reads all pulses for see_all()
    std::vector<model::Shift> shifts;
  };

  void see(const store::Event& event, Millis now_ms);  // of any key
  void see_all(const store::RangeResult& pulses, Millis now_ms);
  bool knows(const model::Shift& shift) const;

  // Returns when the next closing is due, unless a pulse moves. Machines that die together have sent their last
  // renewals a moment apart. The first waits for the others, which must not get its vote and its groups.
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

  std::map<std::string, Seen> seen_;  // by key
};

}  // namespace clus::runner
