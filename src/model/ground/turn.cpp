#include "model/ground/turn.hpp"

#include <algorithm>
#include <new>

#include "base/cause.hpp"
#include "model/catalog/record.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {
namespace {

constexpr int kLossesBeforeTicket = 2;
constexpr std::uint32_t kShortestTurn_ms = 500, kLongestTurn_ms = 16'000;
constexpr char kTicketScopes[] = "Scopes", kTicketTime[] = "Time";

// Writes or erases a transaction's ticket in the queue of writers. Ignores all errors except Unavailable, because the
// next read shows whether the change was made.
Status change_ticket(store::Store& store, store::Op change) {
  const Error error = store.txn({.then = {std::move(change)}}).error();
  return error == Error::Unavailable ? error : Error::None;
}

}  // namespace

Status Turn::await(int lost_runs) {
  const bool needs_ticket = lost_runs >= kLossesBeforeTicket;
  if (const Status taken = needs_ticket ? take_ticket() : Status{}; !taken) return taken;
  auto tickets = store_.range(store::below(std::string(keys::kTurns)));
  if (!tickets) return tickets.error();
  std::sort(tickets->kvs.begin(), tickets->kvs.end(),
            [](const auto& a, const auto& b) { return a.create_rev < b.create_rev; });
  for (const store::Kv& each : tickets->kvs) {
    if (each.key == ticket_) break;
    if (const Status gone = outwait(each, tickets->revision); !gone) return gone;
  }
  return {};
}

Status Turn::take_ticket() {
  if (!ticket_.empty()) {
    const auto own = store_.range({.key = ticket_});
    if (!own || !own->kvs.empty()) return own.error();
  }
  ticket_ = std::string(keys::kTurns) + std::to_string(random_.next());
  time_ms_ = std::clamp(2 * time_ms_, kShortestTurn_ms, kLongestTurn_ms);
  Record record;
  record.set_list(kTicketScopes, scopes_);
  record.set_number(kTicketTime, time_ms_);
  return change_ticket(store_, store::Put{ticket_, encode(record, 0)});
}

Status Turn::outwait(const store::Kv& ticket, store::Revision seen) {
  const Record record = decode(ticket.value).value_or(Record{});
  const std::vector<std::string> theirs = record.list(kTicketScopes);
  if (std::find_first_of(theirs.begin(), theirs.end(), scopes_.begin(), scopes_.end()) == theirs.end()) return {};
  const auto watch = store_.watch(ticket.key, {}, seen + 1);
  if (!watch) return watch.error();
  const Error error = (*watch)->next(std::min(record.number(kTicketTime), kLongestTurn_ms)).error();
  if (error == Error::WaitTimeout) return change_ticket(store_, store::Delete{ticket.key});
  return error == Error::InvalidData ? Error::None : error;
}

void Turn::give_back() noexcept {
  const cause::Interlude of_the_transaction;
  try {
    (void)change_ticket(store_, store::Delete{ticket_});
  } catch (const std::bad_alloc&) {  // safe to ignore: the next waiting writer erases the ticket after a timeout
  }
}

}  // namespace clus::model
