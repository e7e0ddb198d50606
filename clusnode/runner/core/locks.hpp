#pragma once
// Nothing runs without its lock. A lock names a shift. Another shift takes it when it was freed, or when that shift is
// closed. One that lingers outlasts its shift: its own machine or root frees it, or the watchdog of that machine has had
// its time.
//
// Reads may be stale, and a change whose outcome is unknown may still arrive. So every change is guarded by the
// revisions that were read, and every taking writes the row anew.
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runner/core/pulse.hpp"

namespace clus::runner {

struct Lock {
  std::string name{};
  std::string machine{}, shift_id{}, boot{};
  std::string cluster_id{}, resource_id{};
  bool lingers = false;
  Millis watchdog_ms = 0;        // so long after its shift the machine has been reset; 0: it has no watchdog
  store::Revision revision = 0;  // of the row
  std::string group_id{};        // empty: a runner of 0.6.0 has taken it
  bool notes_stops = false;      // its runner tells the next one of an agent's failed stop, unlike one of 0.6.0

  bool is_of(const model::Shift& shift) const { return shift_id == shift.id; }
};

// A watchdog counts whole seconds, by a clock of its own.
constexpr Millis watchdog_fired_after(Millis timeout_ms) { return timeout_ms + timeout_ms / 10 + 1'000; }

Result<std::vector<Lock>> decode_locks(const std::vector<store::Kv>& rows);
Result<std::vector<Lock>> read_locks(store::Store& store);
Result<std::optional<Lock>> read_lock(store::Store& store, const std::string& name);

// Returns the locks that may be freed if the machine is off at any later time. Nothing: it has an open shift. The store
// must not be a copy.
Result<std::optional<std::vector<Lock>>> read_locks_of_lost(store::Store& store, const std::string& machine);

// Succeeds also if the row has changed since it was read. It stays then.
Status free_lock(store::Store& store, const Lock& lock);

// Does so in a transaction of the model, if the shift has the lock for this resource.
void free_lock(model::Transaction& tx, const model::Shift& shift, const std::string& name,
               const std::string& resource_id);

// The locks as one shift takes them.
class Locks {
 public:
  struct Obstacle {
    Lock lock;
    bool has_runner = false;  // the machine of the lock has an open shift, if perhaps a later one
  };

  Locks(store::Store& store, model::Shift shift, std::string boot);

  // Returns nothing when the shift has the lock now. `wanted` needs no machine, shift and boot. After an error the shift
  // may have it, but must not use it.
  Result<std::optional<Obstacle>> take(Lock wanted, Millis now_ms);

  // Returns nothing if the lock of another keeps nobody out any more.
  Result<std::optional<Obstacle>> obstacle_in(const Lock& lock, Millis now_ms);

  // Frees the locks of this machine that protect nothing: those of this shift that are not in use, and those of earlier
  // shifts that have left nothing behind. Returns the others of earlier shifts.
  Result<std::vector<Lock>> sweep(const std::function<bool(const Lock&)>& is_in_use);

 private:
  bool has_outlasted(const Lock& lock, Millis now_ms);

  store::Store& store_;
  const model::Shift shift_;
  const std::string boot_;
  std::map<std::string, Millis> closed_since_ms_;  // by the id of a shift with a watchdog
};

}  // namespace clus::runner
