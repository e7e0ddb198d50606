#pragma once
// Keeps a voter's etcd member running. While the member is down, the daemon uses the other members, and
// member_trouble() gives the reason.
#include <chrono>
#include <optional>

#include "node/site/etcd_failure.hpp"
#include "node/site/member.hpp"
#include "node/site/peer_proxy.hpp"

namespace clus::node {

// Starts and restarts the local etcd member. The constructor's `files` and `keys` must outlive this object.
class Supervisor {
 public:
  using Clock = std::chrono::steady_clock;

  Supervisor(const Files& files, const Settings& settings, const net::SiteKeys& keys);
  ~Supervisor();  // transfers the etcd leadership, if held, before stopping the member

  // Checks on the etcd member, and restarts it if it has exited, with exponential backoff.
  void look(Clock::time_point now = Clock::now());

 private:
  void follow_roster();
  void open_proxy();
  void start(Clock::time_point now);
  void see_end(Clock::time_point now);
  void see_running(Clock::time_point now);
  void pause(Clock::time_point now);
  void report_trouble(const EtcdFailure& trouble);
  std::vector<net::Address> members() const;  // returns the etcd members; empty if the certificates cannot be loaded
  bool hears_leader() const;

  const Files& files_;
  Settings settings_;  // this machine's settings, with the latest saved list of machines
  const net::SiteKeys& keys_;
  std::optional<PeerProxy> proxy_;  // lets etcd reach its peers at their fallback addresses; absent if not needed
  std::optional<Member> member_;
  Clock::time_point started_{}, next_start_{};
  std::chrono::seconds pause_{0};
  int ends_ = 0;  // consecutive exits of etcd without a long run in between
  std::optional<EtcdFailure> trouble_;
};

// Runs the etcd member without a daemon, for its systemd unit, until SIGTERM, SIGINT or the machine's removal from the
// site. Returns the exit status.
int run_member(const Files& files, const Settings& settings, const net::SiteKeys& keys);

}  // namespace clus::node
