#pragma once
// How root reaches the site from a machine. It reads the machine's copy, and sends its changes straight to etcd. So the
// daemon needs no door for the keys that programs must not write, and a shift is renewed while the daemon restarts.
#include <functional>
#include <memory>

#include "base/following_clock.hpp"
#include "model/hosting/assignments.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "model/transaction.hpp"
#include "node/host/settings.hpp"
#include "store/etcd/members.hpp"

namespace clus::node {

// May be used from several threads.
class SiteLine {
 public:
  explicit SiteLine(const Files& files);  // throws

  const Machine& self() const { return settings_.self; }
  store::Store& store() { return copy_ ? *copy_ : *origin_; }
  store::Store& origin() { return *origin_; }  // reads etcd itself
  model::Context context() { return {store(), random_, clock_}; }

  // For a change that does no harm when it is made twice, and that names no revision. It is sent until a member answers.
  Result<store::TxnResult> repeat(const store::Txn& txn);

  // Sends it once to one of members(), over a connection of its own, and waits as long as the answer is awaited.
  static Result<store::TxnResult> send_to(const net::Address& member, const store::Txn& txn,
                                          const std::function<bool()>& is_awaited);
  std::vector<net::Address> members() const { return members_->all(); }

  // Returns the real resource of that name in this machine's cluster. Throws.
  model::Assignment find_resource(const std::string& name);

  // Returns whether the daemon of a machine has its heartbeat key. Throws.
  bool is_alive(const std::string& machine);

  // Returns true once that key has provably been renewed since the call began, and false once it is gone. It takes two
  // lifetimes of the key, and as much longer as etcd is slow. Throws.
  bool renews_heartbeat(const std::string& machine);

  // Returns the voters as they answer now. `spared` is not asked, and counts as down. It may take a second. Throws.
  model::SiteVoters ask_voters_but(const std::string& spared);

  // Follows the roster as the daemon has noted it, and returns to the machine's own member. It may take a second. Throws.
  void keep_members();

 private:
  const Files files_;
  const Settings settings_;
  const Tls tls_;
  const std::shared_ptr<store::etcd::Members> members_;
  const std::shared_ptr<store::Store> origin_;
  const std::unique_ptr<store::Store> copy_;
  SystemRandom random_;
  FollowingClock clock_;
};

}  // namespace clus::node
