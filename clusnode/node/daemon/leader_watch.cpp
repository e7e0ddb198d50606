#include "node/daemon/leader_watch.hpp"

#include "base/log.hpp"
#include "node/site/leadership.hpp"
#include "node/site/member.hpp"
#include "node/site/stored_voters.hpp"

namespace clus::node {

// Asks a slow etcd leader to hand over. Attempts are spaced out, because each one briefly delays writes.
void LeaderWatch::round() {
  constexpr std::chrono::seconds kBetweenAttempts{5};
  // Check whether the site has a resource runner. Keep the last answer while the replica lags, which a slow leader can
  // cause.
  if (replica_.wait(0, 0)) has_runners_ = !stored_voters(copy_).all.empty();
  if (!has_runners_ || net::Clock::now() < rests_until_) return;
  const Settings settings = survey_.settings();
  if (!settings.self.votes) return;
  const std::vector<net::Address> members = members_for_daemon(files_, settings, tls_);
  const auto leader = find_slow_leader(members, connections_);
  const Handover handover = leader ? replace_leader(*leader, members, connections_) : Handover::NotNeeded;
  if (handover == Handover::NotNeeded) return;
  log::warning(handover == Handover::Done
                   ? "The leader of etcd responded slowly, so another voter leads now."
                   : "The leader of etcd responds slowly, and has not handed over. Check its machine and its link.");
  rests_until_ = net::Clock::now() + kBetweenAttempts;
}

}  // namespace clus::node
