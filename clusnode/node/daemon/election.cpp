#include "node/daemon/election.hpp"

#include <algorithm>

#include "base/following_clock.hpp"
#include "base/log.hpp"
#include "model/ground/keys.hpp"
#include "node/daemon/alive_key.hpp"
#include "node/refusal.hpp"

namespace clus::node {

void Election::round() {
  // Watch the leases and the election key only if the site has a resource runner. Other sites poll, because a watch
  // wakes at every write.
  const store::Range keys = store::below("site/");
  const auto site = has_runners() ? copy_.watch(keys.key, keys.end, 0) : Error::NotFound;
  act();
  while (site && await(**site) && !ends_ && has_runners()) act();
}

bool Election::has_runners() {
  store::Range shifts = store::below(std::string(model::keys::kShifts));
  shifts.count_only = true;
  const auto found = copy_.range(shifts);
  return found && found->count != 0;
}

// Waits briefly for a change of the site's keys, and drains all pending changes. Returns false if the watch has failed.
bool Election::await(store::Watch& site) {
  auto batch = site.next(keeper_ ? std::min<Millis>(keeper_->rest_ms(), kPause.count()) : kPause.count());
  while (batch && !ends_) batch = site.next(0);
  return batch.error() == Error::WaitTimeout;
}

// Stands for election if no daemon is elected, and updates the clusters once if this daemon is. Resigns if its term has
// ended or the local replica is unreadable.
void Election::act() {
  const auto term = keeper::read_term(copy_);
  if (keeper_ && (!term || *term != term_)) resign();
  if (term && term->empty()) stand();
  if (!keeper_) return;
  const Status kept = keeper_->round();
  if (kept.error() != Error::Aborted) must(kept);
}

void Election::stand() {
  term_ = machine_ + ' ' + make_guid(clock_, random_);
  auto lease = store::etcd::Lease::take(members_, {keeper::kKeeperKey, term_}, kLeaseTime);
  must(copy_.catch_up());
  if (lease.error() == Error::ObjectAlreadyExists) return;
  lease_ = must(std::move(lease));
  keeper_.emplace(keeper::Keeper::Inputs{copy_, random_, clock_, steady_ms, [this] { return configuration(); }}, term_);
  log::info("This machine is the keeper.");
}

void Election::resign() {
  log::info("This machine is no longer the keeper.");
  keeper_.reset();
  lease_.reset();
}

config::Config Election::configuration() {
  config::Problem problem;
  auto found = config::load({files_.configuration(), {}, files_.data(), {}, files_.root}, problem);
  if (found)
    config_ = *std::move(found);
  else if (problem.text != problem_)
    log::warning("The keeper still uses the previous configuration. " + problem.text);
  problem_ = problem.text;
  return config_;
}

}  // namespace clus::node
