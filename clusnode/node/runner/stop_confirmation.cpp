#include "node/runner/stop_confirmation.hpp"

#include "base/text.hpp"
#include "model/hosting/group_history.hpp"
#include "model/state/nodes/agent_probes.hpp"
#include "node/commands/steps.hpp"
#include "node/host/process.hpp"
#include "runner/core/fences.hpp"
#include "runner/permissions/entry.hpp"

namespace clus::node {
namespace {

// The id comes from the cluster, so it must not choose the path.
Path stop_confirmation_of(const Files& files, const std::string& resource_id) {
  return files.runner_run() / ("stopped-" + runner::digest_of(resource_id));
}

model::AgentProbe read_own_probe(SiteLine& site, const std::string& resource_id) {
  return must(model::read_agent_probes(site.origin(), site.self().name)).by_resource[resource_id];
}

// A fence cannot begin once its lock or its finding is gone. So one that has not begun by now is withdrawn.
void await_end_of_fence(SiteLine& site) {
  model::Fence fence;
  const auto is_called_off = [&] {
    const runner::FenceView view = must(runner::read_fence_view(site.origin()));
    const auto* const row = view.find(site.self().name);
    if (row != nullptr) fence = row->fence;
    return row == nullptr || !(fence.is_open() || fence.is_in_doubt);
  };
  if (!soon(std::chrono::seconds(5), is_called_off))
    throw Refusal("This machine may lose power nevertheless. " + describe_fence(fence));
}

}  // namespace

void confirm_stopped(const Files& files, const std::string& resource) {
  SiteLine site(files);
  const model::Assignment assignment = site.find_resource(resource);
  const std::string subject = "Resource \"" + printable(resource) + '"', machine = site.self().name;
  const auto own_lock = [&]() -> store::Revision {
    for (const runner::Lock& lock : must(runner::read_locks(site.origin())))
      if (same_folded(lock.machine, machine) && lock.resource_id == assignment.resource_id) return lock.revision;
    return 0;
  };
  const model::AgentProbe probe = read_own_probe(site, assignment.resource_id);
  if (probe.may_run() && probe.trouble.empty())
    throw Refusal(subject + " is running on " + machine + ", says its agent. Stop it first.");
  const store::Revision lock = probe.may_run() ? 0 : own_lock();
  if (lock != 0 && must(model::is_online(site.context(), assignment.cluster_id, assignment.resource_id)))
    throw Refusal(subject + " is online on " + machine + ". Take it offline instead.");
  if (lock != 0 || probe.may_run()) {
    write_file(stop_confirmation_of(files, assignment.resource_id), "", 0600);
    const bool is_accepted = soon(std::chrono::seconds(14), [&] {
      return lock != 0 ? own_lock() != lock : !read_own_probe(site, assignment.resource_id).may_run();
    });
    take_stop_confirmation(files, assignment.resource_id);
    if (!is_accepted && lock == 0)
      throw Refusal("The runner of " + machine + " does not answer. See \"clusnode status\".");
    if (!is_accepted)
      throw Refusal(subject + " is still running or stopping on " + machine +
                    ", so no fence is called off. See \"clusctl resource show\".");
  }
  await_end_of_fence(site);
  say(subject + " counts as stopped on " + machine + ".");
}

bool take_stop_confirmation(const Files& files, const std::string& resource_id) {
  std::error_code ignored;
  return remove(stop_confirmation_of(files, resource_id), ignored);
}

Status record_forgiven_stop(SiteLine& site, const model::Assignment& assignment, const std::string& why) {
  const std::string text = "Resource \"" + assignment.name + "\" counts as stopped on " + site.self().name +
                           ", although its stop failed. " + why;
  return model::note_failure(site.context(), assignment.cluster_id, assignment.group_id, text);
}

}  // namespace clus::node
