#include "model/cluster/test_clock.hpp"

#include <algorithm>
#include <limits>
#include <shared_mutex>

#include "base/cause.hpp"
#include "base/log_stamp.hpp"
#include "model/ground/keys.hpp"
#include "model/state/cluster.hpp"
#include "model/state/groups/agenda.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/node_facts.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/node_rows.hpp"

namespace clus::model {
namespace {

constexpr char kAdvancedBy[] = "Advanced";

// Returns when the cluster's earliest timer is due, but at most `end_ms`. Ignores the timers of repeated join attempts
// unless `with_retries`, because these attempts keep failing until a test intervenes.
Millis first_timer_until(Millis end_ms, Transaction& tx, const std::string& cluster_id, bool with_retries) {
  const auto consider = [&](Millis due_ms) { end_ms = due_ms != 0 ? std::min(end_ms, due_ms) : end_ms; };
  for (const std::string& entry : Agenda(tx, cluster_id).due_by(end_ms, 1)) consider(keys::agenda_time(entry));
  consider(time_in(tx.read(keys::run_quorum(cluster_id)).value_or(Record{}), value::kDue));
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
    const membership::NodeFacts node = facts_in(row, number_at(key));
    const bool is_starting = row.find(power::kStarting) || row.find(power::kJoinsFor);
    if (with_retries || node.service != membership::Service::Retrying || is_starting) consider(node.due_ms);
    consider(power::first_timer(row, 0));
  }
  return end_ms;
}

// Advances the test clock to the next timer, by at most `most_ms`, and returns the time advanced. The commit counts as
// a change of every cluster, so concurrent transactions restart with the new time and notification ports wake up.
Result<Millis> step_clock(Context context, const std::vector<std::string>& clusters, Millis most_ms, bool is_first) {
  std::vector<std::string> scopes{std::string(keys::kSeq)};
  for (const std::string& id : clusters) scopes.push_back(keys::seq(id));
  Millis step_ms = 0;
  const Status done = run(context, scopes, [&](Transaction& tx) -> Status {
    Record row = tx.read(std::string(keys::kClock)).value_or(Record{});
    const auto before_ms = static_cast<Millis>(row.big(kAdvancedBy));
    if (most_ms > kMostAdvance_ms - before_ms)
      return cause::keep(Error::InvalidParameter, "The clock can be advanced by at most 100 years in all.");
    step_ms = 0;
    const Millis now_ms = context.clock.now();
    Millis end_ms = now_ms + most_ms;
    for (const std::string& id : clusters) {
      // Write nothing if a cluster was destroyed meanwhile: the commit would recreate its sequence key.
      if (!tx.exists(keys::cluster(id))) return {};
      end_ms = first_timer_until(end_ms, tx, id, is_first);
    }
    step_ms = std::max<Millis>(end_ms - now_ms, 1);
    row.set_big(kAdvancedBy, static_cast<std::uint64_t>(before_ms + step_ms));
    tx.write(std::string(keys::kClock), row);
    if (step_ms < most_ms) tx.leave_durability_to_later();
    return {};
  });
  if (!done) return done.error();
  return step_ms;
}

}  // namespace

Millis TestClock::advanced_ms() const {
  const std::uint64_t count = store_.change_count();
  if (const std::shared_lock reading(mutex_); change_count_ == count) return advanced_ms_;
  const cause::Interlude of_the_caller;
  const auto found = store_.range({std::string(keys::kClock), "", 1});
  const auto row = found && !found->kvs.empty() ? decode(found->kvs.front().value) : std::nullopt;
  const std::lock_guard lock(mutex_);
  if (found && change_count_ < count) {
    change_count_ = count;
    advanced_ms_ = row ? static_cast<Millis>(row->big(kAdvancedBy)) : 0;
    log::set_clock_offset(advanced_ms_);
  }
  return advanced_ms_;
}

Status advance_clock(Context context, Millis by_ms, const std::function<Status(const std::string&)>& settle) {
  Millis left_ms = by_ms;
  for (int steps = 0;; ++steps) {
    const auto clusters = list_clusters(context);
    if (!clusters) return clusters.error();
    for (const std::string& id : *clusters)
      if (const Status settled = settle(id); !settled) return settled;
    if (left_ms <= 0) return {};
    if (steps == kMostClockSteps)
      return cause::keep(Error::NoSystemResources, "The clock advanced by only " + std::to_string(by_ms - left_ms) +
                                                       " ms, because " + std::to_string(steps) +
                                                       " timers expired. A resource may be restarting endlessly.");
    const auto step_ms = step_clock(context, *clusters, left_ms, steps == 0);
    if (!step_ms) return step_ms.error();
    left_ms -= *step_ms;
  }
}

}  // namespace clus::model
