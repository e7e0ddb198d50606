#include "model/hosting/track_record.hpp"

#include "base/numbers.hpp"
#include "base/text.hpp"
#include "failover/subnets.hpp"
#include "model/ground/look.hpp"
#include "model/hosting/hosting.hpp"
#include "model/state/nodes/fences.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/resources/real_rows.hpp"

namespace clus::model {
namespace {

constexpr char kLastStartedOn[] = "LastStartedOn", kFencesLeft[] = "FencesLeft", kFailedStarts[] = "FailedStarts";
constexpr char kLastStoppedAt[] = "LastStoppedAt";

void put_result_of_start(Record& row, const std::string& machine, Error status) {
  if (status == Error::None) {
    row.set_text(kLastStartedOn, machine);
    row.remove(kLastStoppedAt);
  }
  auto results = track_record_in(row).failed_starts;
  results[fold_case(machine)] = status;
  std::vector<std::string> pairs;
  for (const auto& [name, error] : results)
    if (error != Error::None) pairs.insert(pairs.end(), {name, std::to_string(to_win32(error))});
  row.remove(kFailedStarts);
  if (!pairs.empty()) row.set_list(kFailedStarts, pairs);
}

// Returns whether a user is moving or draining the resource's group. Excludes the moves that a machine requests itself
// before it is fenced.
bool is_moved_on_request(Transaction& tx, const Assignment& assignment, const std::string& machine) {
  const auto group = Hosting(tx, tx.context(), assignment.cluster_id).load(assignment.group_id);
  if (!group || !group->place.is_moving() || awaits_fence(tx, machine)) return false;
  const failover::MoveReason reason = group->place.memory().reason;
  return reason == failover::MoveReason::Command || reason == failover::MoveReason::Drain;
}

Status amend_track_record(Context context, const std::string& cluster_id, const std::string& resource_id,
                          void (*change)(Record&)) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const std::string key = keys::run_resource(cluster_id, resource_id);
    auto row = tx.read(key);
    if (!row) return {};
    change(*row);
    tx.write(key, *row);
    return {};
  });
}

}  // namespace

TrackRecord track_record_in(const Record& row) {
  TrackRecord record{.has_started = is_real_resource(row) && row.number(kNeverStarted) == 0,
                     .last_machine = row.text(kLastStartedOn),
                     .stopped_ms = static_cast<Millis>(row.big(kLastStoppedAt)),
                     .fences_left = row.number(kFencesLeft, kFencesInARow)};
  const std::vector<std::string> pairs = row.list(kFailedStarts);
  for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) {
    const auto code = stored_number(pairs[i + 1]);
    record.failed_starts[pairs[i]] = from_win32(code);
  }
  return record;
}

Result<TrackRecord> read_track_record(Context context, const Assignment& assignment) {
  return look<TrackRecord>(context, assignment.cluster_id, [&](Transaction& tx) -> Result<TrackRecord> {
    return track_record_in(
        tx.read(keys::run_resource(assignment.cluster_id, assignment.resource_id)).value_or(Record{}));
  });
}

void extend_track_record(Transaction& tx, Record& row, const std::string& machine, const Assignment& assignment,
                         const Answer& answer) {
  const failover::Resource resource = running_in(row);
  const failover::Failure& last = resource.last_failure;
  const Error status = answer.report.status;
  const bool has_stopped = assignment.is_to_stop() && status == Error::None;
  if (has_stopped && same_folded(row.text(kLastStartedOn), machine) && !row.find(kLastStoppedAt))
    row.set_big(kLastStoppedAt, static_cast<std::uint64_t>(tx.context().clock.now()));
  if (resource.order.task == failover::Task::Start) {
    // Do not record a rejected start or a lost link: the health report shows those directly while they last.
    if (!answer.is_refusal && status != failover::kNetworkNotAvailable) put_result_of_start(row, machine, status);
  } else if (resource.order.task == failover::Task::Stop) {
    if (status == Error::None && !row.find(kFencesLeft)) return;
    if (resource.wanted && !is_moved_on_request(tx, assignment, machine)) return;
    row.remove(kFencesLeft);
    // After a failed stop that a user requested, allow one extra fence, so that the resulting fence does not count.
    if (status != Error::None) row.set_number(kFencesLeft, kFencesInARow + 1);
  } else if (resource.state == ResourceState::Failed && last.in == failover::Failure::In::Start) {
    // Record a timed-out start when its termination is reported, because the start itself reported nothing.
    if (last.status == Error::Timeout) put_result_of_start(row, machine, last.status);
  }
}

Status count_fence(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return amend_track_record(context, cluster_id, resource_id, [](Record& row) {
    if (const std::uint32_t left = track_record_in(row).fences_left; left != 0) row.set_number(kFencesLeft, left - 1);
  });
}

Status clear_failures(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return amend_track_record(context, cluster_id, resource_id, [](Record& row) {
    row.remove(kFencesLeft);
    row.remove(kFailedStarts);
  });
}

}  // namespace clus::model
