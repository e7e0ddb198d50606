#include "model/top/health.hpp"

#include <algorithm>

#include "base/contains.hpp"
#include "base/error_names.hpp"
#include "base/format.hpp"
#include "base/text.hpp"
#include "failover/candidates.hpp"
#include "failover/needs.hpp"
#include "failover/rounds.hpp"
#include "failover/subnets.hpp"
#include "failover/thresholds.hpp"
#include "model/cluster/view.hpp"
#include "model/ground/look.hpp"
#include "model/hosting/journal.hpp"
#include "model/hosting/maintenance.hpp"
#include "model/hosting/probe_verdict.hpp"
#include "model/hosting/prospects.hpp"
#include "model/hosting/track_record.hpp"
#include "model/state/addresses/address_index.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/nodes/agent_probes.hpp"
#include "model/state/nodes/connectivity.hpp"
#include "model/state/nodes/fences.hpp"
#include "model/state/nodes/network_states.hpp"
#include "model/state/nodes/readiness.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/nodes/site_voters.hpp"
#include "model/state/objects/status.hpp"
#include "model/state/resources/identity.hpp"
#include "model/state/resources/order_rows.hpp"
#include "model/state/resources/start_rules.hpp"
#include "model/top/enumerate.hpp"

namespace clus::model {
namespace {

void add_warning(Health& health, const char* kind, const std::string& object, const std::string& text) {
  health.findings.push_back({Urgency::Warning, kind, object, text});
}

// Returns for each resource whether it should be online. Excludes the witness, and resources on standby, such as the
// address of another subnet.
std::vector<bool> expected_online(const failover::Group& group) {
  std::vector<bool> expected = failover::on_standby(group);
  for (std::size_t i = 0; i < expected.size(); ++i)
    expected[i] = !expected[i] && group.resources[i].wanted && !group.resources[i].is_witness;
  return expected;
}

// Returns whether a resource is redundant: it has dependents that should be online, and each has another online
// provider in the same "or" dependency.
bool has_working_alternative(const failover::Group& group, std::size_t resource) {
  const auto is_online = [&](std::size_t each) { return group.resources[each].state == ResourceState::Online; };
  bool is_needed = false;
  for (const failover::Resource& each : group.resources) {
    for (const auto& any_of : each.needs) {
      if (!each.wanted || !contains(any_of, resource)) continue;
      if (std::none_of(any_of.begin(), any_of.end(), is_online)) return false;
      is_needed = true;
    }
  }
  return is_needed;
}

class RoleExaminer {
 public:
  RoleExaminer(Transaction& tx, Context context, const ClusterView& view, Health& health)
      : tx_(tx),
        view_(view),
        health_(health),
        hosting_(tx, context, view.id),
        prospects_(tx, view.id, hosting_),
        addresses_(tx, view.id) {
    for (const NodeView& node : view.nodes)
      if (auto found = view.is_real && node.runs() ? readiness_of(tx, node.name) : std::nullopt)
        readiness_[node.number] = *std::move(found);
    if (view.is_real) probes_ = agent_probes_of_nodes(tx, view.id);
  }

  void examine_machines() {
    for (const auto& [node, readiness] : readiness_)
      for (const auto& each : readiness.warnings) add_warning(health_, each.kind.c_str(), each.object, each.text);
    for (const NodeView& node : view_.nodes) {
      const auto fence = view_.is_real ? fence_of(tx_, node.name) : std::nullopt;
      if (fence && fence->is_failed_test())
        add_warning(health_, "fence", node.name,
                    describe_fence(*fence) + " Correct fencing.json on every node, and repeat the power cycle.");
      if (!fence || fence->stage == Fence::Stage::Withdrawn) continue;
      if (fence->is_open())
        add_warning(health_, "fence", node.name, describe_fence(*fence));
      else if (!node.runs() && shift_of(tx_, node.name).value_or(Shift{}).id == fence->target_shift)
        add_warning(health_, "fence", node.name,
                    describe_fence(*fence) + (fence->is_powered_on ? "" : " Power it on when it is repaired."));
    }
  }

  void examine(const std::string& group_id) {
    const auto group = hosting_.load(group_id);
    if (!group) return;
    examine_probes(*group);
    const std::vector<bool> expected = expected_online(*group);
    std::optional<std::size_t> missing;
    for (std::size_t i = 0; i < group->resources.size(); ++i) {
      const failover::Resource& each = group->resources[i];
      if (view_.is_real) examine_fences_left(each);
      if (each.state != ResourceState::Failed) examine_next_start(each);
      if (each.state == ResourceState::Online) {
        examine_maintenance(each);
        continue;
      }
      if (expected[i] && !has_working_alternative(*group, i)) {
        if (!missing || each.state == ResourceState::Failed) missing = i;
      } else if (each.is_witness) {
        add_warning(health_, "witness", each.name, "The witness is not online. " + why_not_online(*group, i));
      } else if (expected[i] || each.state == ResourceState::Failed) {
        add_warning(health_, "resource", each.name, why_not_online(*group, i));
      }
    }
    if (!contains(expected, true)) return;
    ++health_.roles;
    if (const std::string why = missing ? why_not_online(*group, *missing) : why_unreachable(*group); !why.empty()) {
      health_.findings.push_back(
          {Urgency::Critical, "role", group->name, "Role " + in_quotes(group->name) + " is down. " + why});
    } else {
      ++health_.roles_online;
      examine_standbys(*group);
    }
  }

 private:
  // Reports the group's resources that an OCF agent's probe found, or may have found, running on the wrong node. Also
  // records a failed probe as a reason why that node cannot start the resource, unless the agent's files may be on a
  // disk that only the owner mounts.
  void examine_probes(const failover::Group& group) {
    for (const AgentProbes& probes : probes_) {
      for (std::size_t i = 0; i < group.resources.size(); ++i) {
        const failover::Resource& each = group.resources[i];
        const auto found = probes.by_resource.find(each.id);
        if (found == probes.by_resource.end()) continue;
        const AgentProbe& probe = found->second;
        if (probe.may_run())
          health_.findings.push_back(
              {probe.runs ? Urgency::Critical : Urgency::Warning, "stray", each.name,
               "Resource " + in_quotes(each.name) + " " + describe_stray(tx_, probes.machine, probe)});
        if (probe.trouble.empty() || needs_other_agent(group, i)) continue;
        for (auto& [node, readiness] : readiness_)
          if (same_folded(readiness.machine, probes.machine)) readiness.obstacles.try_emplace(each.id, probe.trouble);
      }
    }
  }

  // Returns why clients cannot reach the group although its IP addresses are online, or an empty string. This happens
  // if no other node is better connected, as behind a switch that drops all traffic.
  std::string why_unreachable(const failover::Group& group) {
    const std::string owner = name_of_node(group.place.owner());
    std::string why;
    for (const failover::Resource& each : group.resources) {
      if (!each.without_link || each.state != ResourceState::Online) continue;
      if (!probing_) probing_ = probing_addresses(tx_);
      const auto address = parse_ip(running_parameters(tx_, view_.id, each.id).text("Address"));
      if (!address || !is_isolated(owner, *address, *probing_)) return {};
      why = owner + " reaches no host on the network of resource " + in_quotes(each.name) + ".";
    }
    return why;
  }

  std::string name_of_node(failover::NodeNumber number) {
    for (const failover::Node& node : hosting_.world().nodes)
      if (node.number == number) return node.name;
    return {};
  }

  void examine_next_start(const failover::Resource& resource) {
    const auto is_running = [&](const std::string& id) { return has_or_gets(tx_, {view_.id, {}, id}); };
    const auto violation = violation_of_start(tx_, view_.id, resource.id, resource.type, is_running);
    if (violation && !tx_.read(keys::run_resource(view_.id, resource.id)).value_or(Record{}).find(kRunnerValue))
      add_warning(health_, "start", resource.name,
                  "Resource " + in_quotes(resource.name) + " would fail at its next start. " + violation->cause());
  }

  // Warns of a real resource in maintenance mode, because a forgotten maintenance mode would hide the next outage.
  void examine_maintenance(const failover::Resource& resource) {
    const auto row = view_.is_real ? tx_.read(keys::run_resource(view_.id, resource.id)) : std::nullopt;
    if (row && maintenance_switches_in(*row) % 2 == 1)
      add_warning(health_, "maintenance", resource.name,
                  "Resource " + in_quotes(resource.name) + " is in maintenance mode, so it is not monitored.");
  }

  std::string why_not_online(const failover::Group& group, std::size_t resource) {
    const failover::Resource& it = group.resources[resource];
    if (it.state == ResourceState::Failed) return why_failed(it, hosting_.world());
    const std::string why = prospects_.of(group, resource, Goal::Online).why;
    return why.empty() ? "Resource " + in_quotes(it.name) + " is not online yet." : why;
  }

  // Returns whether a node lacks the network of an address resource. Resource::off_network is set only in a group with
  // alternative addresses. For other groups of a real cluster, the node's runner reports the missing network.
  bool is_off_network(const failover::Resource& resource, failover::NodeNumber node) {
    if (view_.is_real || !is_address_type(resource.type)) return contains(resource.off_network, node);
    return contains(addresses_.nodes_off_network(resource.id), node);
  }

  // Returns why the group could not run on a failover candidate: the node lacks a needed network, or the allowlist that
  // permits real resources. Returns an empty string if it could run.
  std::string hidden_obstacle(const failover::Group& group, const failover::Node& node) {
    if (view_.is_real && !shift_of(tx_, node.name)) return " " + node.name + " has no allowlist.";
    const std::vector<bool> standby = failover::on_standby(group, node.number);
    for (std::size_t i = 0; i < standby.size(); ++i) {
      const failover::Resource& each = group.resources[i];
      if (each.wanted && !standby[i] && is_off_network(each, node.number))
        return " " + node.name + " is not on the network of resource " + in_quotes(each.name) + ".";
    }
    return {};
  }

  // Returns why the group could not start on a node, according to that node's own readiness checks. Empty if it could.
  std::string reported_obstacle(const failover::Group& group, const failover::Node& node) {
    const Readiness& readiness = readiness_[node.number];
    if (!readiness.shift.empty() && readiness.shift != shift_of(tx_, node.name).value_or(Shift{}).id)
      return "The runner of " + node.name + " has restarted, and has not yet checked whether it could run role " +
             in_quotes(group.name) + ".";
    const auto& obstacles = readiness.obstacles;
    if (obstacles.empty()) return {};
    const std::vector<bool> standby = failover::on_standby(group, node.number);
    for (std::size_t i = 0; i < standby.size(); ++i) {
      const failover::Resource& each = group.resources[i];
      if (const auto found = obstacles.find(each.id); found != obstacles.end() && each.wanted && !standby[i])
        return "Role " + in_quotes(group.name) + " cannot fail over to " + node.name + ", where resource " +
               in_quotes(each.name) + " would not start. " + found->second;
    }
    return {};
  }

  TrackRecord track_record_of(const failover::Resource& resource) {
    return track_record_in(tx_.read(keys::run_resource(view_.id, resource.id)).value_or(Record{}));
  }

  void examine_failed_starts(const failover::Group& group, const failover::Node& node) {
    const std::vector<bool> standby = failover::on_standby(group, node.number);
    for (std::size_t i = 0; i < standby.size(); ++i) {
      const failover::Resource& each = group.resources[i];
      if (!each.wanted || standby[i]) continue;
      const auto failed = track_record_of(each).failed_starts;
      if (const auto found = failed.find(fold_case(node.name)); found != failed.end())
        add_warning(
            health_, "standby", group.name,
            "Role " + in_quotes(group.name) + " may be unable to fail over to " + node.name +
                ", where the last start of resource " + in_quotes(each.name) + " failed with " +
                error_in_words(found->second) +
                ". After the repair, move the role there, or run \"clusnode clear-failures\" for the resource.");
    }
  }

  void examine_fences_left(const failover::Resource& resource) {
    if (track_record_of(resource).fences_left != 0) return;
    add_warning(
        health_, "fence", resource.name,
        "Failed stops of resource " + in_quotes(resource.name) + " caused " + std::to_string(kFencesInARow) +
            " fences in a row, so the next one causes none. After the repair, run \"clusnode clear-failures\" " +
            "for the resource.");
  }

  void examine_fencing(const failover::Group& group, const failover::Node& standby) {
    const Readiness& owner = readiness_[group.place.owner()];
    const auto is_owner = [&](const std::string& machine) { return same_folded(machine, owner.machine); };
    if (std::ranges::any_of(readiness_[standby.number].fences, is_owner)) return;
    for (const auto& [number, third] : readiness_)
      if (!readiness_[standby.number].machine.empty() && std::ranges::any_of(third.fences, is_owner)) return;
    for (const failover::Resource& each : group.resources)
      if (each.state == ResourceState::Online && std::ranges::binary_search(owner.lingering, each.id))
        return add_warning(health_, "fence", group.name,
                           "If " + owner.machine + " is lost, role " + in_quotes(group.name) + " waits on " +
                               standby.name + " for an operator: resource " + in_quotes(each.name) +
                               " requires fencing, and " + standby.name + " has no fence agent for " + owner.machine +
                               ".");
  }

  // Warns if a real group has reached its FailoverThreshold. Simulated clusters are exempt, because their tests expect
  // OK after a failover.
  void examine_failovers_left(const failover::Group& group) {
    const failover::World& world = hosting_.world();
    if (!view_.is_real || failover::may_fail_over(group, world.nodes.size(), world.now_ms)) return;
    add_warning(health_, "failover", group.name,
                "Role " + in_quotes(group.name) + " has no failover left in its FailoverPeriod, so a failed resource " +
                    "would not move it. Raise its FailoverThreshold; with " + std::to_string(failover::kKeepsTrying) +
                    " it keeps trying.");
  }

  // Warns if the group has no node to fail over to. In a real cluster, also warns of each unready standby node, because
  // failover ignores readiness and may choose any of them.
  void examine_standbys(const failover::Group& group) {
    const failover::World& world = hosting_.world();
    std::string obstacles;
    bool has_standby = false;
    for (const failover::Node& node : world.nodes) {
      if (node.number == group.place.owner() || !failover::suits(group, world, node.number)) continue;
      const std::string obstacle = hidden_obstacle(group, node);
      obstacles += obstacle;
      if (!obstacle.empty()) continue;
      has_standby = true;
      if (!view_.is_real) break;
      if (const std::string why = reported_obstacle(group, node); !why.empty())
        add_warning(health_, "standby", group.name, why);
      examine_failed_starts(group, node);
      examine_fencing(group, node);
    }
    if (has_standby && view_.is_real && !obstacles.empty())
      add_warning(health_, "standby", group.name,
                  "Role " + in_quotes(group.name) + " cannot fail over to every possible owner." + obstacles);
    if (has_standby) return examine_failovers_left(group);
    add_warning(health_, "standby", group.name,
                obstacles.empty()
                    ? why_not_on(group, world, 0)
                    : "Group " + in_quotes(group.name) + " has no other node to fail over to." + obstacles);
  }

  Transaction& tx_;
  const ClusterView& view_;
  Health& health_;
  Hosting hosting_;
  Prospects prospects_;
  AddressResources addresses_;
  std::optional<std::vector<ProbingAddress>> probing_;
  std::map<failover::NodeNumber, Readiness> readiness_;  // by node; only running nodes report readiness
  std::vector<AgentProbes> probes_;
};

void examine_nodes(const ClusterView& view, Millis now_ms, Health& health) {
  health.nodes = view.nodes.size();
  for (const NodeView& node : view.nodes) {
    if (node.runs()) ++health.nodes_up;
    if (node.state == NodeState::Up) continue;
    const char* const state = node.runs() ? "paused" : node.state == NodeState::Joining ? "joining" : "down";
    const std::string why = node.state == NodeState::Down ? membership::in_words(view.absence_of(node, now_ms)) : "";
    add_warning(health, "node", node.name, "Node " + node.name + " is " + state + (why.empty() ? "." : ". " + why));
  }
}

void examine_site_votes(const SiteVotes& votes, Health& health) {
  for (const std::string& voter : votes.voters().down)
    add_warning(health, "voter", voter, "Voter " + voter + " is down.");
  for (const std::string& text : votes.warnings()) add_warning(health, "quorum", health.cluster, text);
}

void examine_node_votes(Context context, const ClusterView& view, Health& health) {
  std::vector<std::string> essential;
  for (const NodeView& node : view.nodes) {
    if (!node.runs()) continue;
    const auto keeps = keeps_quorum_without(context, view.id, std::to_string(node.number), VoterLoss::Down);
    if (keeps && !*keeps) essential.push_back(node.name);
  }
  if (!essential.empty())
    add_warning(health, "quorum", view.name, "The cluster loses quorum if " + joined(essential, " or ") + " fails.");
}

// Warns of failed and unreachable network interfaces. The interfaces of a down node are Unavailable, and so not
// reported.
Status examine_interfaces(Context context, const std::string& cluster_id, Health& health) {
  const auto interfaces = list_cluster(context, cluster_id, list::kInterfaces);
  if (!interfaces) return interfaces.error();
  for (const Listed& each : *interfaces) {
    const auto state = interface_status(context, cluster_id, each.id);
    if (state.error() == Error::Unavailable) return state.error();
    if (!state || (*state != kInterfaceFailed && *state != kInterfaceUnreachable)) continue;
    add_warning(
        health, "interface", each.name,
        "Interface " + in_quotes(each.name) + (*state == kInterfaceFailed ? " has failed." : " is unreachable."));
  }
  return {};
}

}  // namespace

const char* name_of(Urgency urgency) {
  return urgency == Urgency::Ok ? "OK" : urgency == Urgency::Warning ? "WARNING" : "CRITICAL";
}

Result<Health> read_health(Context context, const std::string& cluster_id) {
  context.only_looks = true;
  const auto view = read_view(context, cluster_id);
  if (!view) return view.error();
  if (!view->exists) return Error::RpcServerUnavailable;
  bool counts_own_votes = false;
  auto found = look<Health>(context, cluster_id, [&](Transaction& tx) -> Result<Health> {
    Health health{.cluster = view->name};
    examine_nodes(*view, context.clock.now(), health);
    const auto votes = SiteVotes::read(tx, cluster_id);
    counts_own_votes = !votes;
    if (votes) examine_site_votes(*votes, health);
    if (!has_quorum(tx, cluster_id)) {
      health.findings.push_back({Urgency::Critical, "quorum", view->name, "The cluster has lost quorum."});
      return health;
    }
    RoleExaminer examiner(tx, context, *view, health);
    for (const auto& group : tx.list(keys::reg_objects(cluster_id, ObjectKind::Group)))
      examiner.examine(group.second.name);
    examiner.examine_machines();
    return health;
  });
  if (!found) return found;
  Health& health = *found;
  if (view->quorum) {
    if (counts_own_votes) examine_node_votes(context, *view, health);
    if (const Status examined = examine_interfaces(context, cluster_id, health); !examined) return examined.error();
  }
  std::stable_partition(health.findings.begin(), health.findings.end(),
                        [](const HealthFinding& each) { return each.urgency == Urgency::Critical; });
  return found;
}

}  // namespace clus::model
