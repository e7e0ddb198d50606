#pragma once
// The store in etcd 3.4 or newer, for a daemon beside one of its members. No program that calls the library links it.
//
//   - The members are started with --max-txn-ops 20000 --max-request-bytes 12582912: etcd's defaults refuse large transactions.
//   - A changed leader is waited for. Without a majority each function ends with Unavailable, within 5 seconds. That includes
//     Watch::next(), which never says that there is nothing new without having asked a majority.
//   - A change whose answer was lost is OutcomeUnknown. It may still come to pass later, but never twice.
//   - History is not forgotten by itself, because all users share it: one of them runs a Compactor. The first revision, in
//     which there is nothing, is known for ever.
//   - Every transaction is durable, and change_count() asks a majority.
//   - An owner who dies lets go 10 seconds later. One who lives may lose his hold, and never takes it again.
#include <chrono>
#include <vector>

#include "store/etcd/members.hpp"
#include "store/open.hpp"

namespace clus::store {

// The first member is asked as long as it answers, then the next. Connects when it is first used. `longest`: how long a call
// waits for a member that is well and does not answer.
Opened open_etcd(std::vector<net::Address> members, std::chrono::milliseconds longest = std::chrono::seconds(30));
Opened open_etcd(const std::shared_ptr<etcd::Members>& members);

}  // namespace clus::store
