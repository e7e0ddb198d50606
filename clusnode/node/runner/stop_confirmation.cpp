#include "node/runner/stop_confirmation.hpp"

#include <algorithm>
#include <csignal>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/group_history.hpp"
#include "model/state/nodes/agent_probes.hpp"
#include "node/commands/steps.hpp"
#include "node/host/process.hpp"
#include "runner/core/fences.hpp"
#include "runner/permissions/entry.hpp"
#include "runner/permissions/permissions.hpp"

namespace clus::node {
namespace {

// Returns the path of a resource's stop confirmation. The resource id is hashed, because it is untrusted and must not
// choose the path.
Path stop_confirmation_of(const Files& files, const std::string& resource_id) {
  return files.runner_run() / ("stopped-" + runner::digest_of(resource_id));
}

model::AgentProbe read_own_probe(SiteLine& site, const std::string& resource_id) {
  return must(model::read_agent_probes(site.origin(), site.self().name)).by_resource[resource_id];
}

// Waits up to 5 seconds for any request to fence this machine to be withdrawn, and throws if the power may still be
// cut. A fence cannot begin once the lock or probe result that justified it is gone.
void await_end_of_fence(SiteLine& site) {
  model::Fence fence;
  const auto is_called_off = [&] {
    const runner::FenceView view = must(runner::read_fence_view(site.origin()));
    const auto* const row = view.find(site.self().name);
    if (row != nullptr) fence = row->fence;
    return row == nullptr || !(fence.is_open() || fence.is_in_doubt);
  };
  if (soon(std::chrono::seconds(5), is_called_off)) return;
  const char* const doubt = fence.is_open() ? "" : " For a minute, a device may still obey the last attempt.";
  throw Refusal("This machine may lose power nevertheless. " + describe_fence(fence) + doubt);
}

std::vector<runner::Lock> read_own_locks(SiteLine& site) {
  std::vector<runner::Lock> locks = must(runner::read_locks(site.origin()));
  std::erase_if(locks, [&](const runner::Lock& each) { return !same_folded(each.machine, site.self().name); });
  return locks;
}

model::Shift read_own_shift(SiteLine& site) {
  const auto rows = must(site.origin().range({.key = model::keys::shift(site.self().name)})).kvs;
  return rows.empty() ? model::Shift{} : model::decode_shift(rows.front().value).value_or(model::Shift{});
}

// The locks and the probe result on this machine that root's confirmation must clear.
struct Confirmation {
  std::string subject{};
  std::string found_id{};  // the resource's id if a probe has found that it may be running; otherwise empty
  std::vector<runner::Lock> locks{};
};

// Returns the locks and probe result that confirming the resource's stop must clear; throws if there are none. Includes
// a lock that a deleted resource with the same properties still holds.
Confirmation confirmation_of_resource(const Files& files, SiteLine& site, const model::Assignment& resource) {
  const std::string& machine = site.self().name;
  Confirmation confirmation{"Resource \"" + printable(resource.name) + '"'};
  const model::AgentProbe probe = read_own_probe(site, resource.resource_id);
  if (probe.may_run() && probe.trouble.empty())
    throw Refusal(confirmation.subject + " is running on " + machine + ", says its agent. Stop it first.");
  if (probe.may_run()) confirmation.found_id = resource.resource_id;
  const runner::Verdict verdict =
      runner::open_permissions(files.permissions(), machine)->judge(resource, {}, [](const runner::Grant&) {
        return false;
      });
  const auto* const wanted = std::get_if<runner::Grant>(&verdict);
  const model::Shift shift = read_own_shift(site);
  for (const runner::Lock& lock : read_own_locks(site)) {
    const bool is_its = lock.resource_id == resource.resource_id;
    // Keep a lock that was taken for a start that is still waiting. A start that had begun would have cleared the probe
    // result.
    const bool awaits_start = is_its && probe.may_run() && lock.is_of(shift);
    if (!awaits_start && (is_its || (wanted != nullptr && lock.name == wanted->lock)))
      confirmation.locks.push_back(lock);
  }
  if (!probe.may_run() && confirmation.locks.empty())
    throw Refusal(confirmation.subject + " has no lock on " + machine + ", and no probe has found it there.");
  return confirmation;
}

Confirmation find_confirmation(const Files& files, SiteLine& site, const std::string& name) {
  std::string lingering;
  for (const runner::Lock& lock : read_own_locks(site)) {
    if (lock.name == name) return {.subject = "The resource of the lock " + name, .locks = {lock}};
    if (lock.lingers) lingering += ' ' + lock.name;
  }
  try {
    return confirmation_of_resource(files, site, site.find_resource(name));
  } catch (const Refusal& refusal) {
    throw Refusal(refusal.what() + std::string(" Nothing was confirmed.") +
                  (lingering.empty() ? "" : " You can also name a lock of this machine:" + lingering));
  }
}

// Holds a confirmation file for the runner, and waits up to 14 seconds for `is_accepted`. Returns whether the runner
// has accepted the confirmation.
bool submit(const Files& files, SiteLine& site, const std::string& resource_id,
            const std::function<bool()>& is_accepted) {
  if (is_accepted()) return true;
  std::signal(SIGTSTP, SIG_IGN);  // a suspended command would keep its lock, and so confirm a later failed stop
  const Path file = stop_confirmation_of(files, resource_id);
  const ProcessLock lock(file, "Another \"clusnode confirm-stopped\" is waiting for this resource.");
  const bool has_accepted = soon(std::chrono::seconds(14), is_accepted);
  std::error_code ignored;
  remove(file, ignored);
  if (!has_accepted && !read_own_shift(site).is_open)
    throw Refusal("The runner of " + site.self().name + " has no lease, so nothing was confirmed. See \"clusnode " +
                  "status\". If it cannot run, power the machine off, and run \"clusnode confirm-off\" on another.");
  return has_accepted;
}

}  // namespace

void confirm_stopped(const Files& files, const std::string& name) {
  SiteLine site(files);
  const std::string machine = site.self().name;
  const Confirmation confirmation = find_confirmation(files, site, name);
  const std::string &subject = confirmation.subject, &found_id = confirmation.found_id;
  if (std::ranges::any_of(confirmation.locks, [&](const runner::Lock& lock) {
        return must(model::is_online(site.context(), lock.cluster_id, lock.resource_id));
      }))
    throw Refusal(subject + " is online on " + machine + ". Take it offline instead.");
  if (!found_id.empty() && !submit(files, site, found_id, [&] { return !read_own_probe(site, found_id).may_run(); }))
    throw Refusal("The runner of " + machine + " does not answer. See \"clusnode status\".");
  // Confirms the stop for one lock, and waits for its release. A waiting start may retake the lock at once, so a
  // rewritten lock counts too if the runner has consumed the confirmation, which it does only for a stuck, unlisted or
  // stray resource.
  const auto is_freed = [&](const runner::Lock& lock) {
    return submit(files, site, lock.resource_id, [&] {
      const auto now = must(runner::read_lock(site.origin(), lock.name));
      if (!now || now->machine != lock.machine) return true;
      return now->revision != lock.revision && !exists(stop_confirmation_of(files, lock.resource_id));
    });
  };
  if (!std::ranges::all_of(confirmation.locks, is_freed))
    throw Refusal(subject + " is still running, stopping or waiting on " + machine +
                  ", so no fence is called off. See \"clusctl health\".");
  await_end_of_fence(site);
  say(subject + " counts as stopped on " + machine + ".");
}

bool take_stop_confirmation(const Files& files, const std::string& resource_id) try {
  const Path file = stop_confirmation_of(files, resource_id);
  std::error_code ignored;
  // Keep a file that has no holder: a command may have just created it, and be about to lock it.
  return ProcessLock::holder(file).has_value() && remove(file, ignored);
} catch (const Refusal&) {
  return false;  // an unreadable file confirms nothing; the command then times out
}

Status record_forgiven_stop(SiteLine& site, const model::Assignment& assignment, const std::string& why) {
  const std::string text = "Resource \"" + assignment.name + "\" counts as stopped on " + site.self().name +
                           ", although its stop failed. " + why;
  return model::note_failure(site.context(), assignment.cluster_id, assignment.group_id, text);
}

}  // namespace clus::node
