#pragma once
// What a daemon does once a second, in a thread of its own: it follows the roster, goes back to its own member when that is well,
// and keeps etcd from filling up.
#include "node/daemon/rounds.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/survey.hpp"
#include "store/etcd/compactor.hpp"
#include "store/etcd/members.hpp"

namespace clus::node {

class Upkeep {
 public:
  Upkeep(Files files, Tls tls, Survey& survey, store::etcd::Members& members, store::Store& copy, Room& room)
      : files_(std::move(files)), tls_(std::move(tls)), survey_(survey), members_(members), copy_(copy), room_(room) {}

 private:
  void round(unsigned number);
  void remember(const Roster& roster);
  void make_room(const net::Address& member, const MemberStatus& status);

  const Files files_;
  const Tls tls_;
  Survey& survey_;
  store::etcd::Members& members_;
  store::Store& copy_;
  Room& room_;
  bool knows_quota_ = false;  // since the member last started
  net::Deadline next_defragmentation_{};
  store::Compactor compactor_{copy_, {}};  // counts in the copy, and compacts etcd with it
  Roster remembered_;
  Rounds rounds_{std::chrono::seconds(1), [this, number = 0U]() mutable { round(++number); }};
};

}  // namespace clus::node
