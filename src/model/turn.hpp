#pragma once
// An order among the transactions of several machines. Without it, a long one would lose against short ones for ever.
//
// A transaction that has lost twice writes a ticket, which names its scopes. Whoever is about to change one of these scopes first
// waits for the tickets that were there before. The commit erases the ticket. A ticket that keeps somebody waiting for longer than
// it has asked for is erased by that one: its program may have died. If it lives, it takes another for twice the time.
//
// Tickets only say who tries. The guards of a transaction keep it correct whatever becomes of them.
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

  // Returns when the next run may begin.
  Status await(int lost_runs);

  const std::string& ticket() const noexcept { return ticket_; }  // its key; empty: it has none
  void ticket_is_erased() noexcept { ticket_.clear(); }

 private:
  Status take_ticket();
  Status outwait(const store::Kv& ticket, store::Revision seen);
  void give_back() noexcept;

  store::Store& store_;
  Random& random_;
  const std::vector<std::string>& scopes_;
  std::string ticket_;
  std::uint32_t time_ms_ = 0;  // that the ticket has asked for
};

}  // namespace clus::model
