#include "node/runner/evacuation.hpp"

#include "model/groups/groups.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/reports.hpp"
#include "model/state/standing.hpp"
#include "node/host/lease_clock.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

// Returns whether a rejected move is worth retrying. InvalidState means that a resource is starting or stopping.
bool may_move_later(Error refusal) {
  return refusal == Error::InvalidState || refusal == Error::GroupMoving || refusal == Error::Unavailable ||
         refusal == Error::OutcomeUnknown;
}

}  // namespace

bool Evacuation::advance(model::Context context, const model::Shift& shift,
                         const std::vector<model::Assignment>& stuck) {
  context.only_looks = true;
  const model::Assignments running = must(model::read_assignments(context, shift));
  std::map<std::string, Millis> stops_ms;
  std::map<std::string, bool> is_changing;
  for (const model::Assignment& assignment : running.assignments) {
    stops_ms[assignment.group_id] += assignment.pending_ms;
    if (assignment.task != failover::Task::None) is_changing[assignment.group_id] = true;
  }
  for (const model::Assignment& assignment : stuck) stops_ms.erase(assignment.group_id);
  bool waits = false;
  for (const auto& [group_id, time_ms] : stops_ms) {
    Leaver& leaver = leavers_.try_emplace(group_id, Leaver{boot_ms() + time_ms}).first->second;
    if (boot_ms() >= leaver.until_ms) continue;
    // Already moved: wait only while it is in transition, since it may have come back online here.
    if (leaver.is_sent) {
      waits = waits || is_changing[group_id];
      continue;
    }
    const Error answer = model::move_group(context, running.cluster_id, group_id, {.best = true}).error();
    leaver.is_sent = answer == Error::None || answer == Error::IoPending;
    waits = waits || leaver.is_sent || may_move_later(answer);
  }
  return !waits;
}

void wake_waiting_groups(model::Context context, const model::Shift& shift) {
  const std::string cluster_id = must(model::read_assignments(context, shift)).cluster_id;
  if (cluster_id.empty()) return;
  must(model::change_on_time(context, cluster_id, [&](model::Transaction& tx, model::Context looking) -> Status {
    if (model::complete_cluster(tx, cluster_id)) model::Hosting(tx, looking, cluster_id).put_waiting_on_agenda();
    return {};
  }));
}

}  // namespace clus::node
