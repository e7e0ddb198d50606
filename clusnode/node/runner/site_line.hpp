#pragma once
// Access to the cluster state for the runner and root's commands. Reads use the daemon's local replica, except in
// builds with the system's SQLite. Writes go directly to etcd, so the daemon need not accept writes to locks and
// leases, and its restart does not interrupt renewals.
#include <functional>
#include <memory>

#include "base/following_clock.hpp"
#include "model/ground/transaction.hpp"
#include "model/hosting/assignments.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "node/host/settings.hpp"
#include "store/etcd/members.hpp"

namespace clus::node {

// A connection to the site's etcd and local replica. Thread-safe.
class SiteLine {
 public:
  explicit SiteLine(const Files& files);  // throws if the machine's settings or keys cannot be loaded

  const Machine& self() const { return settings_.self; }
  store::Store& store() { return copy_ ? *copy_ : *origin_; }
  store::Store& origin() { return *origin_; }  // reads from etcd directly, bypassing the local replica
  model::Context context() { return {store(), random_, clock_}; }

  // Resends a transaction until an etcd member answers or the request times out. The transaction must be idempotent. It
  // must name no revision, because this path skips the offset that revisions get after a restore from backup.
  Result<store::TxnResult> repeat(const store::Txn& txn);

  // Sends a transaction once to one etcd member, over a new connection, and waits for the answer while `is_awaited`
  // returns true.
  static Result<store::TxnResult> send_to(const net::Address& member, const store::Txn& txn,
                                          const std::function<bool()>& is_awaited);
  std::vector<net::Address> members() const { return members_->all(); }

  // Returns the resource named `name`, among those that this machine's cluster really runs. Throws if there is none.
  model::Assignment find_resource(const std::string& name);

  // Returns whether a machine's heartbeat key exists in etcd. Throws if etcd fails.
  bool is_alive(const std::string& machine);

  // Returns true once a machine has provably renewed its heartbeat key since the call began, or false once the key is
  // gone. Blocks for two lifetimes of the key, or longer if etcd is slow. Throws if etcd fails.
  bool renews_heartbeat(const std::string& machine);

  // Asks the etcd voters for their status, and returns which are up. `spared` is not asked and counts as down. May take
  // a second; throws if etcd fails.
  model::SiteVoters ask_voters_but(const std::string& spared);

  // Reloads the list of etcd members from the machine's settings, and switches back to the local member if that works.
  // May take a second; throws on failure.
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
