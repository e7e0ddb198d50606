#include "model/state/nodes/fences.hpp"

#include "model/ground/keys.hpp"
#include "model/state/nodes/shifts.hpp"

namespace clus::model {
namespace {

// Calls `visit(name, member)` for each scalar or string member of `fence`, with the name under which the member is
// stored.
void visit_fence_values(auto& fence, const auto& visit) {
  visit("Stage", fence.stage);
  visit("Cause", fence.cause);
  visit("Cluster", fence.cluster_id);
  visit("Resource", fence.resource_id);
  visit("ResourceName", fence.resource);
  visit("Device", fence.device);
  visit("Lock", fence.lock);
  visit("RequesterShift", fence.requester_shift);
  visit("TargetShift", fence.target_shift);
  visit("Executor", fence.executor);
  visit("ExecutorShift", fence.executor_shift);
  visit("InDoubt", fence.is_in_doubt);
  visit("PoweredOn", fence.is_powered_on);
  visit("At", fence.at_ms);
  visit("Count", fence.count);
}
constexpr char kFenceTroubles[] = "Troubles";

std::string reason_for(const Fence& fence) {
  if (fence.cause == Fence::Cause::Test) return "because root asked for a test";
  const std::string resource = "resource \"" + fence.resource + '"';
  if (fence.cause == Fence::Cause::FailedStop) return "because " + resource + " could not be stopped there";
  if (fence.cause == Fence::Cause::Stray) return "because it went down while " + resource + " may have run there";
  return "because it was lost with the lock of " + resource;
}

std::string stage_in_words(const Fence& fence) {
  const std::string reason = ", " + reason_for(fence);
  switch (fence.stage) {
    case Fence::Stage::Announced:
      return fence.machine + " will be fenced" + reason + ". Its other roles leave first.";
    case Fence::Stage::Requested:
      return fence.machine + " will be fenced" + reason + ".";
    case Fence::Stage::Begun:
      return fence.executor + " is fencing " + fence.machine + reason + ".";
    case Fence::Stage::Done:
      return fence.executor + " fenced " + fence.machine + reason + ". It was powered off" +
             (fence.is_powered_on ? " and on again." : ".");
    case Fence::Stage::Withdrawn:
      break;
  }
  return "The request to fence " + fence.machine + reason + ", was withdrawn.";
}

}  // namespace

std::string encode_fence(const Fence& fence) {
  Record row{fence.machine, {}};
  visit_fence_values(fence, [&]<class T>(const char* name, const T& member) {
    if constexpr (std::is_same_v<T, std::string>)
      row.set_text(name, member);
    else
      row.set_big(name, static_cast<std::uint64_t>(member));
  });
  std::vector<std::string> pairs;
  for (const auto& [machine, trouble] : fence.troubles) pairs.insert(pairs.end(), {machine, trouble});
  row.set_list(kFenceTroubles, pairs);
  return encode(row);
}

Fence fence_in(const Record& row) {
  Fence fence{row.name};
  visit_fence_values(fence, [&]<class T>(const char* name, T& member) {
    if constexpr (std::is_same_v<T, std::string>)
      member = row.text(name);
    else
      member = static_cast<T>(row.big(name));
  });
  const std::vector<std::string> pairs = row.list(kFenceTroubles);
  for (std::size_t i = 0; i + 1 < pairs.size(); i += 2) fence.troubles[pairs[i]] = pairs[i + 1];
  return fence;
}

std::optional<Fence> fence_of(Transaction& tx, const std::string& machine) {
  const auto row = tx.read(keys::fence(machine));
  return row ? std::optional(fence_in(*row)) : std::nullopt;
}

bool awaits_fence(Transaction& tx, const std::string& machine) {
  const auto fence = fence_of(tx, machine);
  if (!fence || !fence->is_open()) return false;
  tx.rely_on(keys::fence(machine));
  // Count the request only if fencing has begun, or the machine still has the lease that the request targets. A request
  // against an earlier lease is never executed.
  return fence->stage == Fence::Stage::Begun || shift_of(tx, machine).value_or(Shift{}).id == fence->target_shift;
}

const char* name_of(Fence::Stage stage) {
  if (stage == Fence::Stage::Done) return "Done";
  return stage == Fence::Stage::Withdrawn ? "Withdrawn" : "Pending";
}

std::string describe_fence(const Fence& fence) {
  const char* const verdict = fence.is_open()                     ? " cannot fence it, and keeps trying. "
                              : fence.stage == Fence::Stage::Done ? " could not power it on. "
                                                                  : " could not fence it. ";
  std::string text = stage_in_words(fence);
  for (const auto& [machine, trouble] : fence.troubles) text += ' ' + machine + verdict + trouble;
  return text;
}

}  // namespace clus::model
