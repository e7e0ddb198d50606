#pragma once
// The daemon's housekeeping, once per second in its own thread. It tracks the site's machines, switches back to the
// local etcd member when that has recovered, keeps etcd below its quota, and deletes obsolete leases.
#include "node/daemon/rounds.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/history_limiter.hpp"
#include "node/site/survey.hpp"
#include "store/etcd/compactor.hpp"
#include "store/etcd/members.hpp"

namespace clus::node {

class Upkeep {
 public:
  // Starts the housekeeping thread. `origin` is the etcd store that `replica` follows.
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
  const std::unique_ptr<store::Store> copy_;  // reads the local replica; its compact() compacts only etcd
  Room& room_;
  net::KeptConnections connections_;
  bool knows_quota_ = false;  // whether etcd's quota was read since the local member last started
  net::Deadline next_defragmentation_{};
  store::Compactor compactor_{*copy_, {}};  // measures the history in the local replica, and compacts etcd
  HistoryLimiter limiter_{origin_};
  Roster remembered_;
  Rounds rounds_{std::chrono::seconds(1), [this, number = 0U]() mutable { round(++number); }};
};

}  // namespace clus::node
