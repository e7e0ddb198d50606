#pragma once
// Orders conflicting transactions of several machines, so that short transactions cannot starve a long one.
//
// A transaction that has lost two conflicts writes a ticket that names the clusters it changes (its scopes). Other
// writers of these clusters wait for all earlier tickets. The commit erases the ticket. A waiter erases a ticket that
// has timed out, because its owner may have died. A live owner then takes a new ticket for twice the time, up to a
// limit.
//
// Tickets only provide fairness. A transaction's guards keep it correct in any case.
#include <cstdint>
#include <string>
#include <vector>

#include "base/guid.hpp"
#include "store/store.hpp"

namespace clus::model {

class Turn {
 public:
  Turn(store::Store& store, Random& random, const std::vector<std::string>& scopes) noexcept
      : store_(store), random_(random), scopes_(scopes) {}
  ~Turn() {
    if (!ticket_.empty()) give_back();
  }
  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;

  // Waits until the transactions queued earlier for the same clusters have finished. Queues this transaction first if
  // it has already lost at least two conflicts (`lost_runs`).
  Status await(int lost_runs);

  const std::string& ticket() const noexcept { return ticket_; }  // store key of the queue entry; empty if not queued
  void ticket_is_erased() noexcept { ticket_.clear(); }

 private:
  Status take_ticket();
  Status outwait(const store::Kv& ticket, store::Revision seen);
  void give_back() noexcept;

  store::Store& store_;
  Random& random_;
  const std::vector<std::string>& scopes_;
  std::string ticket_;
  std::uint32_t time_ms_ = 0;  // how long other writers wait for this transaction
};

}  // namespace clus::model
