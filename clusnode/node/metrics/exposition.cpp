#include "node/metrics/exposition.hpp"

#include <map>

#include "base/text.hpp"
#include "model/cluster/view.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/group_history.hpp"
#include "model/hosting/hosting.hpp"
#include "model/state/cluster.hpp"
#include "model/state/nodes/fences.hpp"
#include "model/state/nodes/readiness.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/status.hpp"
#include "model/top/enumerate.hpp"
#include "model/top/health.hpp"
#include "node/refusal.hpp"
#include "node/site/stored_voters.hpp"

namespace clus::node {
namespace {

struct Metric {
  const char *name, *help;
};

constexpr Metric kSiteAvailable{"clusapi_site_available",
                                "1 if this machine has a current replica of the site's state."};
constexpr Metric kVoterUp{"clusapi_voter_up", "1 if the etcd member of the voter responds."};
constexpr Metric kHealthStatus{"clusapi_health_status", "As clusctl health: 0 OK, 1 WARNING, 2 CRITICAL."};
constexpr Metric kHealthFinding{"clusapi_health_finding", "A finding of clusctl health: 1 WARNING, 2 CRITICAL."};
constexpr Metric kRoleFailures{"clusapi_role_failures_total", "Failures of the role's resources."};
constexpr Metric kRoleRestarts{"clusapi_role_restarts_total", "Restarts of the role's resources after a failure."};
constexpr Metric kRoleFailovers{"clusapi_role_failovers_total", "Moves after a failure or the loss of a node."};
constexpr Metric kLeases{"clusapi_leases_total", "Leases that the node's runner has begun."};
constexpr Metric kLateRenewals{"clusapi_late_renewals_total", "Lease renewals that were at least a second late."};
constexpr Metric kLapses{"clusapi_lapsed_addresses_total", "Addresses that expired and returned within a lease."};
constexpr Metric kFencePending{"clusapi_fence_pending", "1 while a request to fence the node is open."};
constexpr Metric kFencesDone{"clusapi_fences_total", "Times that a fence agent has powered the node off."};
constexpr Metric kNodeState{"windows_mscluster_node_state", "0 Up, 1 Down, 2 Paused, 3 Joining."};
constexpr Metric kNodeVote{"windows_mscluster_node_dynamic_weight", "The current vote of the node."};
constexpr Metric kNetworkState{"windows_mscluster_network_state", "0 Unavailable, 1 Down, 2 Partitioned, 3 Up."};
constexpr Metric kGroupState{"windows_mscluster_resourcegroup_state",
                             "0 Online, 1 Offline, 2 Failed, 3 PartialOnline, 4 Pending."};
constexpr Metric kGroupOwner{"windows_mscluster_resourcegroup_owner_node", "1 if the node owns the group."};
constexpr Metric kGroupPriority{"windows_mscluster_resourcegroup_priority", "The property Priority."};
constexpr Metric kGroupFailovers{"windows_mscluster_resourcegroup_failover_threshold",
                                 "The property FailoverThreshold."};
constexpr Metric kResourceState{"windows_mscluster_resource_state",
                                "2 Online, 3 Offline, 4 Failed, 129 OnlinePending, 130 OfflinePending."};
constexpr Metric kResourceOwner{"windows_mscluster_resource_owner_node", "1 if the node owns the resource."};
constexpr Metric kResourceAction{"windows_mscluster_resource_restart_action", "The property RestartAction."};
constexpr Metric kResourceRestarts{"windows_mscluster_resource_restart_threshold", "The property RestartThreshold."};

std::string label(const char* name, std::string_view value) {
  std::string text = std::string(name) + "=\"";
  for (; !value.empty(); value.remove_prefix(1)) {
    const std::size_t valid = valid_utf8(value);
    for (const char c : value.substr(0, valid)) {
      if (c == '"' || c == '\\' || c == '\n') text += '\\';
      text += c == '\n' ? 'n' : c;
    }
    value.remove_prefix(valid);
    if (value.empty()) break;
    // Escape invalid bytes, because Prometheus accepts only UTF-8.
    text += '%' + std::to_string(static_cast<unsigned char>(value.front()));
  }
  return text + '"';
}

// Formats `value` as two Prometheus labels: `name`, which all series share so that they can be joined, and
// `exporter_name`, for compatibility with windows_exporter 0.31.
std::string labels(const char* name, const char* exporter_name, const std::string& value) {
  return label(name, value) + ',' + label(exporter_name, value);
}

class Metrics {
 public:
  template <class Number>
  void set(const Metric& metric, const std::string& labels, Number value) {
    Family& family = families_[metric.name];
    family.help = metric.help;
    family.samples.try_emplace(labels, static_cast<std::uint32_t>(value));
  }

  std::string text() const {
    std::string text;
    for (const auto& [name, family] : families_) {
      text += "# HELP " + name + ' ' + family.help + "\n# TYPE " + name +
              (name.ends_with("_total") ? " counter\n" : " gauge\n");
      for (const auto& [labels, value] : family.samples)
        text += name + (labels.empty() ? "" : '{' + labels + '}') + ' ' + std::to_string(value) + '\n';
    }
    return text;
  }

 private:
  struct Family {
    const char* help = "";
    std::map<std::string, std::uint32_t> samples{};  // values by label set; the first value set is kept
  };
  std::map<std::string, Family> families_;
};

void add_group(Metrics& metrics, const failover::Group& group, const failover::World& world) {
  const auto add_owner = [&](const Metric& metric, const std::string& object) {
    for (const failover::Node& node : world.nodes)
      metrics.set(metric, object + ',' + labels("node", "node_name", node.name), node.number == group.place.owner());
  };
  const std::string of_group = labels("resource_group", "name", group.name);
  metrics.set(kGroupState, of_group, failover::group_state(group));
  metrics.set(kGroupPriority, of_group, group.priority);
  metrics.set(kGroupFailovers, of_group, group.failovers_allowed);
  add_owner(kGroupOwner, of_group);
  for (const failover::Resource& each : group.resources) {
    const std::string of_resource = labels("resource", "name", each.name) + ',' + label("type", each.type) + ',' +
                                    labels("resource_group", "owner_group", group.name);
    metrics.set(kResourceState, of_resource, each.state);
    metrics.set(kResourceAction, of_resource, each.action);
    metrics.set(kResourceRestarts, of_resource, each.restarts);
    add_owner(kResourceOwner, of_resource);
  }
}

void add_counters(Metrics& metrics, model::Transaction& tx, const std::string& id, const failover::World& world) {
  for (const auto& [key, group] : tx.list(model::keys::reg_objects(id, model::ObjectKind::Group))) {
    const model::HistoryCounts counts = model::history_counts_of(tx, id, group.name);
    const std::string role = label("resource_group", group.text("Name"));
    metrics.set(kRoleFailures, role, counts.failures);
    metrics.set(kRoleRestarts, role, counts.restarts);
    metrics.set(kRoleFailovers, role, counts.failovers);
  }
  for (const failover::Node& node : world.nodes) {
    const auto fence = model::fence_of(tx, node.name);
    metrics.set(kFencePending, label("node", node.name), fence && fence->is_open());
    metrics.set(kFencesDone, label("node", node.name), fence ? fence->count : 0);
    const auto counts = model::readiness_of(tx, node.name);
    if (!counts) continue;
    metrics.set(kLeases, label("node", node.name), counts->leases);
    metrics.set(kLateRenewals, label("node", node.name), counts->late_renewals);
    metrics.set(kLapses, label("node", node.name), counts->lapsed_addresses);
  }
}

void add_objects(Metrics& metrics, model::Context context, const std::string& id) {
  for (const model::NodeView& node : must(model::read_view(context, id)).nodes) {
    metrics.set(kNodeState, labels("node", "name", node.name), node.state);
    metrics.set(kNodeVote, labels("node", "name", node.name), node.vote);
  }
  for (const model::Listed& network : must(model::list_cluster(context, id, model::list::kNetworks)))
    if (const auto state = model::network_status(context, id, network.id))
      metrics.set(kNetworkState, labels("network", "name", network.name), *state);
  must(model::inspect(context, {model::keys::seq(id)}, [&](model::Transaction& tx) {
    model::Hosting hosting(tx, context, id);
    for (const auto& row : tx.list(model::keys::reg_objects(id, model::ObjectKind::Group)))
      if (const auto group = hosting.load(row.second.name)) add_group(metrics, *group, hosting.world());
    if (model::is_real(tx, id)) add_counters(metrics, tx, id, hosting.world());
    return Status();
  }));
}

void add_health(Metrics& metrics, const model::Health& health) {
  const std::string cluster = label("cluster", health.cluster);
  metrics.set(kHealthStatus, cluster, health.urgency());
  for (const model::HealthFinding& each : health.findings)
    metrics.set(kHealthFinding, cluster + ',' + label("kind", each.kind) + ',' + label("object", each.object),
                each.urgency);
}

// Adds the metrics for the etcd voters, the health of each cluster whose nodes are machines, and the objects of this
// machine's cluster. Other clusters' objects are omitted, because windows_exporter's metrics have no cluster label.
void add_site(Metrics& metrics, model::Context context, const std::string& machine) {
  const model::SiteVoters voters = stored_voters(context.store);
  for (const std::string& voter : voters.all) metrics.set(kVoterUp, label("voter", voter), voters.is_up(voter));
  const auto host = must(model::find_host(context, machine));
  for (const std::string& id : must(model::list_clusters(context, model::Clusters::OfMachines))) {
    const auto health = model::read_health(context, id);
    if (health.error() == Error::RpcServerUnavailable) continue;  // the cluster has just been destroyed
    add_health(metrics, must(health));
    if (host && !host->evicted && host->cluster_id == id) add_objects(metrics, context, id);
  }
}

}  // namespace

std::string metrics_text(model::Context context, const std::string& machine) {
  context.only_looks = true;
  Metrics metrics;
  try {
    add_site(metrics, context, machine);
    metrics.set(kSiteAvailable, "", 1);
  } catch (const Refusal&) {
    metrics = Metrics();
    metrics.set(kSiteAvailable, "", 0);
  }
  return metrics.text();
}

}  // namespace clus::node
