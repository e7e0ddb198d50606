#pragma once
// Keeps the etcd member of a voter running. While it does not, the daemon uses the others, and member_trouble() says why.
#include <chrono>
#include <optional>

#include "node/site/member.hpp"
#include "node/site/peer_proxy.hpp"
#include "node/site/trouble.hpp"

namespace clus::node {

// The files and the keys outlive it.
class Supervisor {
 public:
  using Clock = std::chrono::steady_clock;

  Supervisor(const Files& files, const Settings& settings, const net::SiteKeys& keys);
  ~Supervisor();  // a leader hands over first

  // Starts the member if that does not run. The pause before that grows while it keeps ending.
  void look(Clock::time_point now = Clock::now());

 private:
  void follow_roster();
  void open_proxy();
  void start(Clock::time_point now);
  void see_end(Clock::time_point now);
  void see_running(Clock::time_point now);
  void pause(Clock::time_point now);
  void tell(const Trouble& trouble);
  std::vector<net::Address> members() const;  // none without the certificates of the member
  bool hears_leader() const;

  const Files& files_;
  Settings settings_;  // with the roster that the daemon has last stored
  const net::SiteKeys& keys_;
  std::optional<PeerProxy> proxy_;  // on a machine with several networks
  std::optional<Member> member_;
  Clock::time_point started_{}, next_start_{};
  std::chrono::seconds pause_{0};
  int ends_ = 0;  // in a row, without a long run between them
  std::optional<Trouble> trouble_;
};

// Runs the member without a daemon, as its systemd unit does, until SIGTERM or SIGINT. Returns the exit status.
int run_member(const Files& files, const Settings& settings, const net::SiteKeys& keys);

}  // namespace clus::node
