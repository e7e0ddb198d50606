#pragma once
// Orders conflicting transactions of several machines, so that short transactions cannot starve a long one.
//
// A transaction that has lost two conflicts writes a ticket that names its scopes. Before changing one of these scopes,
// others wait for all earlier tickets. The commit erases the ticket. A waiter erases a ticket that exceeds its
// requested time, because its owner may have died. An owner that is alive then takes a new ticket for twice the time.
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

  // Waits for earlier tickets on the same scopes before the transaction's next attempt. Takes a ticket first if
  // `lost_runs`, the number of conflicts so far, is at least two.
  Status await(int lost_runs);

  const std::string& ticket() const noexcept { return ticket_; }  // returns the ticket's store key; empty if none
  void ticket_is_erased() noexcept { ticket_.clear(); }

 private:
  Status take_ticket();
  Status outwait(const store::Kv& ticket, store::Revision seen);
  void give_back() noexcept;

  store::Store& store_;
  Random& random_;
  const std::vector<std::string>& scopes_;
  std::string ticket_;
  std::uint32_t time_ms_ = 0;  // how long the ticket asks other writers to wait
};

}  // namespace clus::model
