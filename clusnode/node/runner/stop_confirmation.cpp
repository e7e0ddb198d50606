#include "node/runner/stop_confirmation.hpp"

#include <unistd.h>

#include <algorithm>

#include "base/text.hpp"
#include "model/hosting/duties.hpp"
#include "model/keys.hpp"
#include "model/state/nodes/agent_probes.hpp"
#include "node/commands/steps.hpp"
#include "node/host/process.hpp"
#include "node/runner/site_line.hpp"
#include "runner/permissions/entry.hpp"

namespace clus::node {
namespace {

// The id comes from the cluster, so it must not choose the path.
Path stop_confirmation_of(const Files& files, const std::string& resource_id) {
  return files.runner_run() / ("stopped-" + runner::digest_of(resource_id));
}

model::AgentProbe read_own_probe(SiteLine& site, const std::string& resource_id) {
  const auto rows = must(site.origin().range({.key = model::keys::agent_probes(site.self().name)})).kvs;
  const auto row = rows.empty() ? std::nullopt : model::decode(rows.front().value);
  return model::agent_probes_in(row.value_or(model::Record{})).by_resource[resource_id];
}

}  // namespace

void confirm_stopped(const Files& files, const std::string& resource) {
  if (::geteuid() != 0) throw Refusal("Run this command as root.");
  SiteLine site(files);
  const std::string subject = "Resource \"" + printable(resource) + '"', machine = site.self().name;
  const auto duties = must(model::read_possible_duties(site.context(), machine));
  const auto duty =
      std::ranges::find_if(duties, [&](const model::Duty& each) { return same_folded(each.name, resource); });
  if (duty == duties.end()) throw Refusal(subject + " is not a real resource of this machine's cluster.");
  const model::AgentProbe probe = read_own_probe(site, duty->resource_id);
  if (probe.may_run()) {
    if (probe.trouble.empty())
      throw Refusal(subject + " is running on " + machine + ", says its agent. Stop it first.");
    const Path file = stop_confirmation_of(files, duty->resource_id);
    write_file(file, "", 0600);
    soon(std::chrono::seconds(15), [&] { return !exists(file); });
    if (take_stop_confirmation(files, duty->resource_id))
      throw Refusal("The runner of " + machine + " does not answer. See \"clusnode status\".");
  }
  say(subject + " counts as stopped on " + machine + ".");
}

bool take_stop_confirmation(const Files& files, const std::string& resource_id) {
  std::error_code ignored;
  return remove(stop_confirmation_of(files, resource_id), ignored);
}

}  // namespace clus::node
