#include "model/state/nodes/resiliency.hpp"

#include <algorithm>
#include <utility>

#include "model/catalog/common_properties.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/nodes/node_facts.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/nodes/releases.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

// Values in a node's row: the start and end of its isolation. The row run/quorum holds the latest kIsolatedUntil of all
// nodes.
constexpr char kIsolatedAt[] = "IsolatedAt", kIsolatedUntil[] = "IsolatedUntil";

constexpr char kMachineType[] = "Virtual Machine";
constexpr std::uint32_t kAlwaysIsolate = 2, kPeriodOfCluster = 0xFFFF'FFFF;

Millis seconds_to_ms(std::uint32_t seconds) { return Millis{seconds} * 1'000; }

// The quarantine and isolation settings of one cluster.
class Resiliency {
 public:
  Resiliency(Record cluster_row, Record root_key) : root_(std::move(root_key)), cluster_(std::move(cluster_row)) {}
  Resiliency(Transaction& tx, const std::string& cluster_id)
      : Resiliency(tx.read(keys::cluster(cluster_id)).value_or(Record{}),
                   tx.read(keys::reg(cluster_id, "")).value_or(Record{})) {}

  // Returns whether the cluster quarantines nodes and isolates virtual machines, which came with Windows Server 2016. A
  // real cluster does neither, because a real cluster needs all its machines.
  bool is_enabled() const {
    return !is_real(cluster_) && functional_level_of(cluster_version_in(root_)) >= kLevelOf2016;
  }

  std::uint32_t setting(const char* property) const { return number_of(root_, ObjectKind::Cluster, property); }

  // Returns how long a virtual machine's group stays on a lost node before it fails over.
  Millis period_of(const Record& group_key) const {
    if (!is_enabled() || setting("ResiliencyLevel") != kAlwaysIsolate) return 0;
    const std::uint32_t own = group_key.number("ResiliencyPeriod", kPeriodOfCluster);
    return seconds_to_ms(own != kPeriodOfCluster ? own : setting("ResiliencyDefaultPeriod"));
  }

 private:
  const Record root_, cluster_;
};

// Returns whether a group is online and settled on its owner, with no move in progress.
bool runs_steadily(const Record& group_row, const failover::Place& place) {
  return place.state() == failover::Place::State::Settled && group_row.big(value::kOnlineSince) != 0;
}

bool has_virtual_machine(Transaction& tx, const std::string& cluster_id, const Record& group_key) {
  return std::ranges::any_of(group_key.list("Contains"), [&](const std::string& id) {
    return same_name(tx.read(keys::reg_resource(cluster_id, id)).value_or(Record{}).text("Type"), kMachineType);
  });
}

// Returns the longest isolation period among the virtual machines that run on a node, or 0 if there are none.
Millis period_of_host(Transaction& tx, const std::string& cluster_id, const Resiliency& resiliency,
                      std::uint32_t number) {
  Millis longest_ms = 0;
  for (const auto& [at, row] : groups_of_node(tx, cluster_id, number)) {
    if (!runs_steadily(row, read_place(row))) continue;
    const Record key = tx.read(keys::reg_group(cluster_id, at.substr(at.rfind('/') + 1))).value_or(Record{});
    const Millis period_ms = resiliency.period_of(key);
    if (period_ms > longest_ms && has_virtual_machine(tx, cluster_id, key)) longest_ms = period_ms;
  }
  return longest_ms;
}

}  // namespace

membership::QuarantineRules quarantine_rules(const Record& cluster_row, const Record& root_key) {
  const Resiliency resiliency(cluster_row, root_key);
  return {resiliency.is_enabled() ? resiliency.setting("QuarantineThreshold") : 0,
          seconds_to_ms(resiliency.setting("QuarantineDuration"))};
}

void isolate_hosts(Transaction& tx, const std::string& cluster_id, const std::vector<std::uint32_t>& numbers) {
  if (numbers.empty()) return;
  const Resiliency resiliency(tx, cluster_id);
  const Millis now_ms = tx.context().clock.now();
  for (const std::uint32_t number : numbers) {
    const Millis period_ms = period_of_host(tx, cluster_id, resiliency, number);
    if (period_ms == 0) continue;
    Record row = tx.read(keys::run_node(cluster_id, number)).value_or(Record{});
    if (facts_in(row, number).quarantined_until_ms > now_ms) continue;
    const Millis until_ms = now_ms + period_ms;
    put_time(row, kIsolatedAt, now_ms);
    put_time(row, kIsolatedUntil, until_ms);
    put_time(row, power::kStatusTimer, until_ms);
    tx.write(keys::run_node(cluster_id, number), row);
    Record quorum = tx.read(keys::run_quorum(cluster_id)).value_or(Record{});
    put_time(quorum, kIsolatedUntil, std::max(time_in(quorum, kIsolatedUntil), until_ms));
    tx.write(keys::run_quorum(cluster_id), quorum);
  }
}

Millis isolated_until(const Record& node_row) {
  return state_of(node_row) == NodeState::Down ? time_in(node_row, kIsolatedUntil) : 0;
}

bool was_isolated(const Record& node_row) { return node_row.find(kIsolatedUntil) != nullptr; }

void end_isolation(Record& node_row) {
  node_row.remove(kIsolatedAt);
  node_row.remove(kIsolatedUntil);
  node_row.remove(power::kStatusTimer);
}

void end_all_isolation(Transaction& tx, const std::string& cluster_id) {
  auto quorum = tx.read(keys::run_quorum(cluster_id));
  if (!quorum || !was_isolated(*quorum)) return;
  end_isolation(*quorum);
  tx.write(keys::run_quorum(cluster_id), *quorum);
  for (auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
    if (!was_isolated(row)) continue;
    end_isolation(row);
    tx.write(key, row);
  }
}

bool may_have_isolated_nodes(Transaction& tx, const std::string& cluster_id, Millis now_ms) {
  const auto quorum = tx.read(keys::run_quorum(cluster_id));
  return quorum && time_in(*quorum, kIsolatedUntil) > now_ms;
}

Millis unmonitored_until(Transaction& tx, const std::string& cluster_id, const std::string& group_id,
                         const failover::Place& place, Millis now_ms) {
  const auto node = tx.read(keys::run_node(cluster_id, place.owner()));
  if (!node || isolated_until(*node) <= now_ms) return 0;
  const auto row = tx.read(keys::run_group(cluster_id, group_id));
  const auto key = tx.read(keys::reg_group(cluster_id, group_id));
  if (!row || !key || !runs_steadily(*row, place) || !has_virtual_machine(tx, cluster_id, *key)) return 0;
  const Resiliency resiliency(tx, cluster_id);
  const Millis until_ms =
      std::min(time_in(*node, kIsolatedAt) + resiliency.period_of(*key), time_in(*node, kIsolatedUntil));
  return until_ms > now_ms ? until_ms : 0;
}

}  // namespace clus::model
