#include "keeper/keeper.hpp"

#include <utility>

#include "base/error_names.hpp"
#include "base/log.hpp"
#include "model/cluster/machine_nodes.hpp"
#include "model/cluster/outage.hpp"
#include "model/hosting/network_changes.hpp"
#include "model/hosting/site_witness.hpp"
#include "model/state/cluster.hpp"
#include "setup/scenario.hpp"

namespace clus::keeper {
namespace {

constexpr Millis kLongestRest_ms = 500;

void log_node_change(const model::ClusterView& view, const model::NodeChange& change) {
  using Why = model::NodeChange::Why;
  const std::string node = "Node " + change.node->name + " of " + view.name;
  switch (change.why) {
    case Why::Came:
      return log::info(node + " is up.");
    case Why::Lost:
      return log::warning(node + " is down: its machine is lost.");
    case Why::Rebooted:
      return log::warning(node + " is down: its machine rebooted.");
    case Why::ShiftEnded:
      return log::warning(node + " is down: its runner's lease ended.");
    case Why::RunnerLeft:
      return log::warning(node + " no longer runs real resources: its machine has no runner.");
    case Why::Noted:
      return;
  }
}

bool concerns_the_site(Error error) {
  return error == Error::Aborted || error == Error::Unavailable || error == Error::DiskFull;
}

Status follow_site(model::Context context, const std::string& cluster_id) {
  const Status voters = model::follow_site_voters(context, cluster_id);
  if (concerns_the_site(voters.error())) return voters;
  const Status networks = model::follow_real_networks(context, cluster_id);
  return networks ? voters : networks;
}

bool is_overdue(const model::ClusterView& view, Millis now_ms) {
  const Millis left_ms = view.is_real ? 0 : kLeftToPrograms_ms;
  return view.next_due_ms != 0 && (view.is_ahead || view.next_due_ms <= now_ms - left_ms);
}

}  // namespace

Result<std::string> read_term(store::Store& store) {
  const auto found = store.range({.key = kKeeperKey});
  if (!found) return found.error();
  return found->kvs.empty() ? std::string() : found->kvs.front().value;
}

// Returns whether the store has changed since the last call, apart from lease renewals, which advance change_count()
// but produce no watch event.
bool Keeper::has_news() {
  const std::uint64_t count = store_.change_count();
  if (std::exchange(compared_count_, count) == count) return false;
  if (news_ && news_->next(0).error() == Error::WaitTimeout) return false;
  auto watch = inputs_.store.follow(0);
  news_ = watch ? *std::move(watch) : nullptr;
  return true;
}

void Keeper::compare_within(Millis time_ms) {
  compare_again_ms_ = std::min(compare_again_ms_, inputs_.steady_ms() + time_ms);
}

Status Keeper::round() {
  if (!has_news() && absences_.empty() && inputs_.steady_ms() < compare_again_ms_) return {};
  compare_again_ms_ = inputs_.steady_ms() + kLongestRest_ms;
  const Status kept = keep_all();
  if (!kept) absences_.clear();  // restart the absence timers: no machine can restore its heartbeat key in an outage
  return kept;
}

Status Keeper::keep_all() {
  if (!absences_.empty()) {
    if (const auto newest = store_.catch_up(); !newest) return newest.error();
    absences_.pass(inputs_.steady_ms());
  }
  const auto clusters = model::list_clusters({store_, inputs_.random, inputs_.clock}, model::Clusters::OfMachines);
  if (!clusters) return clusters.error();
  auto told = std::exchange(failing_, {});
  for (const std::string& id : *clusters) {
    const Error error = keep(id).error();
    if (error == Error::None) continue;
    if (concerns_the_site(error)) return error;
    failing_[id] = error;
    if (told[id] != error) log::error("The cluster " + id + " cannot be kept: " + error_in_words(error) + ".");
  }
  return {};
}

// Updates one cluster: first applies its due timers, and then marks its nodes up or down to match their machines.
Status Keeper::keep(const std::string& cluster_id) {
  model::Context context{store_, inputs_.random, inputs_.clock};
  const auto view = model::read_view(context, cluster_id);
  if (!view || !view->complete) return view.error();
  const Status followed = view->is_real ? follow_site(context, cluster_id) : Status();
  if (concerns_the_site(followed.error())) return followed;
  const model::IsLost is_lost = std::bind_front(&Absences::is_lost, &absences_);
  const auto expected = model::compare_with_machines(context, *view, is_lost);
  if (!expected) return expected.error();
  const Millis now_ms = inputs_.clock.now();
  const bool is_due = is_overdue(*view, now_ms);
  if (view->is_real && view->next_due_ms > now_ms) compare_within(view->next_due_ms - now_ms);
  if (expected->empty() && !is_due) return followed;

  const config::Config config = inputs_.configuration();
  const faults::Simulation simulation = setup::simulation_of(config);
  context.simulation = &simulation;
  const Status settled =
      is_due || !view->is_real ? model::settle(context, cluster_id, config.timeouts.rejoin_ms) : Status();
  if (expected->empty() || concerns_the_site(settled.error())) return settled;
  const auto changes = model::follow_machines(context, *view, is_lost);
  const bool more_may_follow = changes ? !changes->empty() : concerns_the_site(changes.error());
  if (view->is_real && more_may_follow) compare_within(0);
  if (!changes) return changes.error();
  for (const model::NodeChange& change : *changes) log_node_change(*view, change);
  return settled;
}

}  // namespace clus::keeper
