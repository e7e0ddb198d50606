#pragma once
// What a daemon does once a second, in a thread of its own: it follows the roster, goes back to its own member when that is well,
// keeps etcd from filling up, and sweeps away the shifts of runners that are gone for good.
#include "node/daemon/rounds.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/history_limiter.hpp"
#include "node/site/survey.hpp"
#include "store/etcd/compactor.hpp"
#include "store/etcd/members.hpp"

namespace clus::node {

class Upkeep {
 public:
  // `origin` is etcd, as the replica follows it.
  Upkeep(Files files, Tls tls, Survey& survey, store::etcd::Members& members, store::Store& origin,
         store::Replica& replica, Room& room);

 private:
  void round(unsigned number);
  void remember(const Roster& roster);
  void make_room(const net::Address& member, const MemberStatus& status);

  const Files files_;
  const Tls tls_;
  Survey& survey_;
  store::etcd::Members& members_;
  store::Store& origin_;
  store::Replica& replica_;
  const std::unique_ptr<store::Store> copy_;  // its compact() leaves the copy its history, which has no renewals
  Room& room_;
  net::KeptConnections connections_;
  bool knows_quota_ = false;  // since the member last started
  net::Deadline next_defragmentation_{};
  store::Compactor compactor_{*copy_, {}};  // counts in the copy, and compacts etcd
  HistoryLimiter limiter_{origin_};
  Roster remembered_;
  Rounds rounds_{std::chrono::seconds(1), [this, number = 0U]() mutable { round(++number); }};
};

}  // namespace clus::node
