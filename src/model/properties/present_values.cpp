#include "model/properties/present_values.hpp"

#include <algorithm>
#include <cstdio>

#include "base/file_time.hpp"
#include "base/format.hpp"
#include "base/numbers.hpp"
#include "base/text.hpp"
#include "failover/subnets.hpp"
#include "model/groups/move_outcomes.hpp"
#include "model/hosting/hosting.hpp"
#include "model/ground/keys.hpp"
#include "model/groups/drain.hpp"
#include "model/hosting/departures.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/nodes/node_facts.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/resiliency.hpp"
#include "model/state/nodes/witness.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

struct Subject {
  Transaction& tx;
  Context context;
  const std::string& cluster_id;
  const std::string& id;
  const Record& key;
  std::unique_ptr<Hosting>& hosting;
};

Record row_at(const Subject& of, const std::string& key) { return of.tx.read(key).value_or(Record{}); }

// ---- nodes and the cluster --------------------------------------------------------------------------------------------

std::uint32_t node_number(const Subject& node) { return stored_number(node.id); }

std::uint64_t vote_of(const Subject& node) {
  const auto row = node.tx.read(keys::run_node(node.cluster_id, node_number(node)));
  return row ? vote_in(*row) : 0;
}

constexpr std::uint64_t kDrainInProgress = 1, kDrainFailed = 3;

Error drain_outcome(const Subject& node) {
  return verdict_on_drain(node.tx, node.context, node.cluster_id, node_number(node)).outcome;
}

std::uint32_t first_drain_error(const Subject& node) {
  return recorded_drain_error(row_at(node, keys::run_node(node.cluster_id, node_number(node))));
}

// CLUSTER_NODE_DRAIN_STATUS
std::uint64_t drain_status_of(const Subject& node, Error outcome) {
  constexpr std::uint64_t kNotInitiated = 0, kCompleted = 2;
  if (outcome == Error::NodeNotPaused) return kNotInitiated;
  // A failure is final once no group is leaving, even if the failed group is being started again.
  if (first_drain_error(node) != 0 && !is_draining(node.tx, node.cluster_id, node_number(node))) return kDrainFailed;
  return outcome == Error::IoPending ? kDrainInProgress : outcome == Error::None ? kCompleted : kDrainFailed;
}

std::uint64_t drain_status(const Subject& node) { return drain_status_of(node, drain_outcome(node)); }

// CLUSTER_NODE_STATUS
std::uint64_t status_of_node(const Subject& node) {
  constexpr std::uint64_t kOfDrain[] = {0, 0x4, 0x8, 0x10};  // by CLUSTER_NODE_DRAIN_STATUS
  constexpr std::uint64_t kIsolated = 0x1, kQuarantined = 0x2;
  const Record row = row_at(node, keys::run_node(node.cluster_id, node_number(node)));
  const Millis now_ms = node.context.clock.now();
  const membership::Absence absence = membership::absence_of(facts_in(row, 0), now_ms);
  return kOfDrain[drain_status(node)] | (absence == membership::Absence::Isolated ? kIsolated : 0) |
         (absence == membership::Absence::Quarantined ? kQuarantined : 0);
}

// The node that a drain goes to, while it does; none is named: -1.
std::uint64_t drain_target(const Subject& node) {
  if (drain_status(node) != kDrainInProgress) return 0xFFFF'FFFF;
  return row_at(node, keys::run_node(node.cluster_id, node_number(node))).number(value::kDrainTarget, 0xFFFF'FFFF);
}

std::uint64_t drain_error(const Subject& node) {
  const Error outcome = drain_outcome(node);
  if (drain_status_of(node, outcome) != kDrainFailed) return 0;
  return outcome == Error::None || outcome == Error::IoPending ? first_drain_error(node) : to_win32(outcome);
}

// A cluster without a name has none.
std::uint64_t access_point(const Subject& cluster) {
  constexpr std::uint32_t kDirectoryAndDns = 1;
  return cluster.key.find("ClusterNameResource") ? cluster.key.number("AdminAccessPoint", kDirectoryAndDns) : 0;
}

// FILETIME: 100 ns since 1601. Until somebody resets the events, they are told since the cluster was made.
std::uint64_t events_reset(const Subject& cluster) {
  const std::uint64_t created_ms = row_at(cluster, keys::cluster(cluster.cluster_id)).big(value::kCreated);
  return cluster.key.big("RecentEventsResetTime", file_time(static_cast<std::int64_t>(created_ms)));
}

std::uint64_t vote_of_witness(const Subject& cluster) { return witness_votes(cluster.tx, cluster.cluster_id) ? 1 : 0; }

// ---- groups and resources ---------------------------------------------------------------------------------------------

// Tells from the run-time rows alone that most groups wait for nothing.
bool may_wait_to_start(const Subject& group) {
  return std::ranges::any_of(group.key.list("Contains"), [&](const std::string& id) {
    const Record row = row_at(group, keys::run_resource(group.cluster_id, id));
    return resource_state(row) == ResourceState::Offline &&
           (row.number(value::kWanted) != 0 || is_witness(group.tx, group.cluster_id, id));
  });
}

bool has_locked_resource(const Subject& group) {
  StoredFaults faults(group.tx, group.cluster_id);
  return !faults.all().empty() && std::ranges::any_of(group.key.list("Contains"), [&](const std::string& id) {
    return is_locked_by(faults.all(), id, row_at(group, keys::reg_resource(group.cluster_id, id)).text("Type"));
  });
}

bool is_unmonitored(const Subject& of, const std::string& group_id) {
  const Millis now_ms = of.context.clock.now();
  if (!may_have_isolated_nodes(of.tx, of.cluster_id, now_ms)) return false;
  const failover::Place place = read_place(row_at(of, keys::run_group(of.cluster_id, group_id)));
  return unmonitored_until(of.tx, of.cluster_id, group_id, place, now_ms) != 0;
}

// CLUSGRP_STATUS_*, those that a virtual group can have.
std::uint64_t status_of_group(const Subject& subject) {
  constexpr std::uint64_t kLocked = 0x1, kQueuedForMove = 0x4, kWaitingToStart = 0x10, kWaitingForOthers = 0x1000;
  constexpr std::uint64_t kUnmonitored = 0x100;
  const auto row = subject.tx.read(keys::run_group(subject.cluster_id, subject.id));
  if (!row) return 0;
  std::uint64_t status = subject.key.number("LockedFromMoving") != 0 || has_locked_resource(subject) ? kLocked : 0;
  if (read_place(*row).is_queued()) status |= kQueuedForMove;
  if (is_unmonitored(subject, subject.id)) status |= kUnmonitored;
  if (!may_wait_to_start(subject)) return status;
  if (!subject.hosting) subject.hosting = std::make_unique<Hosting>(subject.tx, subject.context, subject.cluster_id);
  const auto group = subject.hosting->load(subject.id);
  if (!group) return status;
  const std::vector<bool> standby = failover::on_standby(*group);
  bool starts = false;
  for (std::size_t i = 0; i < standby.size(); ++i) {
    const failover::Resource& each = group->resources[i];
    starts = starts || (each.wanted && !standby[i] && !each.lacks_required && each.state == ResourceState::Offline);
  }
  if (starts && group->place.memory().held) status |= kWaitingToStart;
  if (starts && !subject.hosting->world().start_order(*group).may) status |= kWaitingToStart | kWaitingForOthers;
  return status;
}

// Unless a program has said otherwise since the group was last started or sent somewhere.
std::uint64_t default_owner(const Subject& group) {
  const Record row = row_at(group, keys::run_group(group.cluster_id, group.id));
  return group.key.number("DefaultOwner", read_place(row).default_owner());
}

// CLUSRES_STATUS_*
std::uint64_t status_of_resource(const Subject& resource) {
  constexpr std::uint64_t kLocked = 0x1, kUnmonitored = 0x40;
  StoredFaults faults(resource.tx, resource.cluster_id);
  const Record row = row_at(resource, keys::run_resource(resource.cluster_id, resource.id));
  return (is_locked_by(faults.all(), resource.id, resource.key.text("Type")) ? kLocked : 0) |
         (is_unmonitored(resource, row.text(value::kGroup)) ? kUnmonitored : 0);
}

std::uint64_t last_status(const Subject& resource) {
  return row_at(resource, keys::run_resource(resource.cluster_id, resource.id)).number(value::kStatus);
}

// ---- networks ---------------------------------------------------------------------------------------------------------

std::uint64_t metric(const Subject& network) { return metric_of(network.key); }
std::uint64_t has_auto_metric(const Subject& network) {
  return !network.key.find(kMetric) && network.key.number(kAutoMetric, 1) != 0 ? 1 : 0;
}

struct PresentNumber {
  ObjectKind kind;
  const char* property;
  std::uint64_t (*tell)(const Subject&);
};
constexpr PresentNumber kNumbers[] = {
    {ObjectKind::Cluster, "AdminAccessPoint", access_point},
    {ObjectKind::Cluster, "RecentEventsResetTime", events_reset},
    {ObjectKind::Cluster, "WitnessDynamicWeight", vote_of_witness},
    {ObjectKind::Node, "DrainErrorCode", drain_error},
    {ObjectKind::Node, "DynamicWeight", vote_of},
    {ObjectKind::Node, "NodeDrainStatus", drain_status},
    {ObjectKind::Node, "NodeDrainTarget", drain_target},
    {ObjectKind::Node, "StatusInformation", status_of_node},
    {ObjectKind::Group, "DefaultOwner", default_owner},
    {ObjectKind::Group, "StatusInformation", status_of_group},
    {ObjectKind::Resource, "LastOperationStatusCode", last_status},
    {ObjectKind::Resource, "StatusInformation", status_of_resource},
    {ObjectKind::Network, "AutoMetric", has_auto_metric},
    {ObjectKind::Network, "Metric", metric},
};

// ---- texts ------------------------------------------------------------------------------------------------------------

// A GUID that ends with the number of the node.
std::string instance_id(const std::string& node) {
  return "00000000-0000-0000-0000-" + hex_digits(stored_number(node), 12);
}

// The key of an interface has ids where names are told.
struct PresentName {
  const char* property;
  ObjectKind kind;
  const char* value;
};
constexpr PresentName kOfInterfaces[] = {{"Node", ObjectKind::Node, "NodeName"}, {"Network", ObjectKind::Network, "Name"}};

}  // namespace

std::uint32_t metric_of(const Record& network) {
  constexpr std::uint32_t kInternal = 1, kInternalMetric = 30'240, kClientMetric = 70'240;
  return network.number(kMetric, network.number("Role", 3) == kInternal ? kInternalMetric : kClientMetric);
}

PresentValues::PresentValues(Transaction& tx, Context context, const std::string& cluster_id)
    : tx_(tx), context_(context), cluster_id_(cluster_id) {}

PresentValues::~PresentValues() = default;

std::optional<Value> present_value(Transaction& tx, Context context, const std::string& cluster_id, const Target& target,
                                   const Record& key, const Property& property) {
  return PresentValues(tx, context, cluster_id).find(target, key, property);
}

std::optional<Value> PresentValues::find(const Target& target, const Record& key, const Property& property) {
  const Subject subject{tx_, context_, cluster_id_, target.id, key, hosting_};
  Record told;
  for (const PresentNumber& each : kNumbers) {
    if (each.kind != target.kind || !same_name(each.property, property.name)) continue;
    if (property.format == Format::Number) told.set_number(property.name, static_cast<std::uint32_t>(each.tell(subject)));
    else told.set_big(property.name, each.tell(subject));
    return told.values.front();
  }
  if (target.kind == ObjectKind::Node && same_name(property.name, "NodeInstanceID")) {
    told.set_text(property.name, instance_id(target.id));
    return told.values.front();
  }
  if (target.kind == ObjectKind::Interface && same_name(property.name, "AdapterId")) {
    told.set_text(property.name, fold_case(key.name));  // a GUID in capitals; each interface has an adapter of its own
    return told.values.front();
  }
  for (const PresentName& each : kOfInterfaces) {
    if (target.kind != ObjectKind::Interface || !same_name(each.property, property.name)) continue;
    told.set_text(property.name, row_at(subject, keys::reg_object(cluster_id_, each.kind, key.text(each.property))).text(each.value));
    return told.values.front();
  }
  return std::nullopt;
}

}  // namespace clus::model
