#include "setup/explain.hpp"

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "model/cluster/real_machines.hpp"
#include "model/cluster/view.hpp"
#include "model/state/cluster.hpp"
#include "model/state/nodes/machines.hpp"

namespace clus::setup {
namespace {

// The name of the cluster that has the node; empty when it is not known here.
std::string cluster_of(model::Context context, const std::string& node) {
  const auto host = model::find_host(context, node);
  if (!host || !*host) return {};
  const auto view = model::read_view(context, (*host)->cluster_id);
  return view ? view->name : std::string();
}

// Empty: it was not the machine's own answer.
std::string describe_machine(model::Context context, const Stopped& stopped) {
  if (stopped.status == Error::RpcServerUnavailable)
    return "The site did not say whether " + stopped.node + " is there. See \"clusnode status\".";
  const auto presence = model::find_presence(context, stopped.node);
  if (!presence) return {};
  if (!presence->alive)
    return stopped.status == Error::NodeUnreachable ? model::why_absent(stopped.node, *presence) : std::string();
  if (stopped.status != Error::IncompatibleVersions || presence->alive->format == model::kSiteFormat) return {};
  return "The machine " + stopped.node + " runs clusnode " + presence->alive->version +
         ", which this library cannot work with. Upgrade the older one.";
}

std::string describe_failed_phase(const Stopped& stopped) {
  const std::string phase = phase_in_words(stopped.phase);
  const std::string status = " with " + error_in_words(stopped.status) + ".";
  if (stopped.node.empty()) return "Setup phase " + phase + " failed" + status;
  return "Node " + stopped.node + " failed in setup phase " + phase + status;
}

}  // namespace

std::string phase_in_words(Phase phase) {
  return std::to_string(static_cast<std::uint32_t>(phase)) + " (" + std::string(phase_name(phase)) + ")";
}

std::string describe(model::Context context, const Stopped& stopped, bool is_machine) {
  if (stopped.is_asked_for()) return describe_failed_phase(stopped) + " " + faults::origin_of(stopped.asked);
  if (std::string told = is_machine ? describe_machine(context, stopped) : std::string(); !told.empty()) return told;
  const std::string node = "Node " + stopped.node;
  if (stopped.status == Error::NodeUnreachable) return "No response from node " + stopped.node + ".";
  if (stopped.status == Error::NodeAlreadyMember) {
    const std::string cluster = cluster_of(context, stopped.node);
    return node + " belongs to " + (cluster.empty() ? "another cluster" : "cluster " + cluster) +
           " already. Evict it there first, or name another node.";
  }
  return describe_failed_phase(stopped);
}

std::string describe_real_machine(model::Context context, const Stopped& stopped) {
  const auto presence = model::find_presence(context, stopped.node);
  if (!presence || !presence->alive) return {};
  const model::Objection objection = model::objection_to_joining(context, stopped.node);
  return objection.status == stopped.status ? objection.why : std::string();
}

std::string describe_phase(Phase phase, Error status) {
  if (const std::string_view told = cause::kept_for(status); !told.empty()) return std::string(told);
  return describe_failed_phase({{}, phase, status});
}

}  // namespace clus::setup
