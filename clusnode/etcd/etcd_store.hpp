#pragma once
// Implements Store on etcd 3.4 or later. Only clusnode links this code; the client library does not.
//
// - Members need --max-txn-ops 20000 --max-request-bytes 12582912, because the defaults reject large transactions.
// - Calls wait for a leader election. Without a majority, they fail with Unavailable within 5 seconds. So does
//   Watch::next(), which reports a timeout only after it has asked a majority.
// - A write whose response is lost fails with OutcomeUnknown. It may still be applied later, but never twice.
// - History is shared by all clients and is not compacted automatically, so one client must run a Compactor.
//   Compacting to revision 2 has no effect, so the empty revision 1 then stays readable.
// - Every transaction is durable, and change_count() asks a majority.
// - The Owners::Hold of a dead process ends after 10 seconds. A live process can lose its hold, and never regains it.
#include <chrono>
#include <vector>

#include "store/etcd/members.hpp"
#include "store/open.hpp"

namespace clus::store {

// Opens a store that uses the first member until it fails, then the next. Connects on first use. `longest` limits how
// long a call waits for a healthy member that does not respond.
Opened open_etcd(std::vector<net::Address> members, std::chrono::milliseconds longest = std::chrono::seconds(30));
Opened open_etcd(const std::shared_ptr<etcd::Members>& members);

}  // namespace clus::store
