#include "model/top/snapshot.hpp"

#include <algorithm>
#include <map>

#include "base/crc32.hpp"
#include "base/text.hpp"
#include "model/catalog/dependency.hpp"
#include "model/ground/indexes.hpp"
#include "model/ground/look.hpp"
#include "model/state/computers/volume_paths.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/nodes/membership_rows.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

class SnapshotReader {
 public:
  SnapshotReader(Transaction& tx, const std::string& cluster_id) : tx_(tx), id_(cluster_id) {}

  std::vector<SnapshotFact> read() {
    read_nodes();
    for (const auto& [kind, noun] : {std::pair{ObjectKind::Group, "group"},
                                     {ObjectKind::Resource, "resource"},
                                     {ObjectKind::Network, "network"},
                                     {ObjectKind::Interface, "interface"},
                                     {ObjectKind::GroupSet, "group set"},
                                     {ObjectKind::AffinityRule, "rule"}})
      for (const auto& [key, object] : tx_.list(keys::reg_objects(id_, kind))) read_object(kind, noun, object);
    for (const VolumePaths& volume : read_volume_paths(tx_, id_))
      for (const std::string& node : volume.lost_on)
        facts_.push_back({Kind::State, "the path of node " + node + " to \"" + volume.name + '"', "lost"});
    read_registry("reg/", true);
    read_registry("val/", false);
    return std::move(facts_);
  }

 private:
  using Kind = SnapshotFact::Kind;

  Record row(const std::string& key) { return tx_.read(key).value_or(Record{}); }

  void read_nodes() {
    for (const auto& [key, node] : tx_.list(keys::run_nodes(id_))) {
      const std::uint32_t number = number_at(key);
      const std::string& name = nodes_[number] = row(keys::reg(id_, node_path(number))).text("NodeName");
      const bool is_up = node.number(value::kState) == static_cast<std::uint32_t>(NodeState::Up);
      // Classify the paused flag of a down node as state rather than as a setting, because the node cannot be resumed.
      const Kind of_pause = is_up ? Kind::Setting : Kind::State;
      facts_.push_back({of_pause, "node " + name, node.number(value::kPaused) != 0 ? "paused" : "active"});
      facts_.push_back({Kind::State, "the state of node " + name, is_up ? "Up" : "Down"});
    }
  }

  void read_object(ObjectKind kind, const std::string& noun, const Record& object) {
    const std::string subject = noun + " \"" + (names_[fold_case(object.name)] = object.text("Name")) + '"';
    facts_.push_back({Kind::Setting, subject, "present"});
    if (kind == ObjectKind::Group)
      facts_.push_back({Kind::State, "the owner of " + subject,
                        nodes_[row(keys::run_group(id_, object.name)).number(value::kOwner)]});
    if (kind != ObjectKind::Resource) return;
    const std::string group = row(keys::run_resource(id_, object.name)).text(value::kGroup);
    facts_.push_back({Kind::Hash, "the group of " + subject, std::to_string(crc_32(with_names(group)))});
    const ResourceState state = resource_state(row(keys::run_resource(id_, object.name)));
    facts_.push_back({Kind::State, "the state of " + subject,
                      state == ResourceState::Online    ? "Online"
                      : state == ResourceState::Offline ? "Offline"
                      : state == ResourceState::Failed  ? "Failed"
                                                        : "pending"});
  }

  void read_registry(const char* part, bool has_keys) {
    const std::string prefix = keys::all_of_cluster(id_) + part;
    for (const auto& [key, record] : tx_.list(prefix)) {
      // Name a value alike whether or not it has a row of its own, which depends on the order of the writes.
      const std::size_t end = has_keys ? key.size() : key.rfind('\x01');
      std::string path = with_names(key.substr(prefix.size(), end - prefix.size()));
      std::replace(path.begin(), path.end(), '\x01', '\\');
      if (path.starts_with('\\')) path.erase(0, 1);
      if (has_keys) facts_.push_back({Kind::Hash, "registry key " + path, "0"});
      for (const Value& each : record.values)
        facts_.push_back({Kind::Hash, "registry value " + path + '\\' + with_names(each.name),
                          hash_of(record, each, same_folded(path, kResourceDependencies))});
    }
  }

  std::string hash_of(const Record& record, const Value& value, bool is_dependency) const {
    std::string data = value.type == ValueType::Text ? record.text(value.name) : value.data;
    if (auto dependency = is_dependency ? parse_dependency(data) : std::nullopt) {
      for (auto& alternatives : *dependency) {
        for (std::string& id : alternatives) id = with_names(id);
        std::ranges::sort(alternatives);
      }
      std::ranges::sort(*dependency);  // the order of the terms only tells when they were added
      data = format_dependency(*dependency);
    }
    if (value.type == ValueType::TextList) {
      data.clear();
      std::vector<std::string> texts = record.list(value.name);
      if (value.name == "Contains")  // the order of a group's resources only tells when they were created
        std::ranges::sort(texts, {}, [&](const std::string& id) { return with_names(id); });
      for (const std::string& text : texts) data += text + '\0';
    }
    return std::to_string(crc_32(with_names(data)));
  }

  // Replaces each object ID in the text with the object's name. Removes GUIDs that belong to no object.
  std::string with_names(const std::string& text) const {
    constexpr std::size_t kIdLength = 36, kFirstDash = 8;
    std::string named;
    for (std::size_t at = 0; at < text.size();) {
      const std::string_view id = std::string_view(text).substr(at, kIdLength);
      if (id.size() < kIdLength || id[kFirstDash] != '-' ||
          id.find_first_not_of("0123456789abcdefABCDEF-") != id.npos) {
        named += text[at++];
        continue;
      }
      if (const auto name = names_.find(fold_case(id)); name != names_.end()) named += name->second;
      at += kIdLength;
    }
    return named;
  }

  Transaction& tx_;
  const std::string& id_;
  std::map<std::uint32_t, std::string> nodes_;
  std::map<std::string, std::string> names_;  // case-folded object ID -> object name
  std::vector<SnapshotFact> facts_;
};

bool is_running_role(Transaction& tx, const std::string& cluster_id, const Record& group) {
  const std::uint32_t type = group.number("GroupType");
  if (type == kGroupTypeCore || type == kGroupTypeStorage || type == kGroupTypeSharedVolume) return false;
  bool runs = false;
  for (const std::string& id : group.list("Contains")) {
    const ResourceState state = resource_state(tx.read(keys::run_resource(cluster_id, id)).value_or(Record{}));
    if (state == ResourceState::Failed || state == ResourceState::OnlinePending) return false;
    runs = runs || state == ResourceState::Online || state == ResourceState::OfflinePending;
  }
  return runs;
}

std::vector<std::string> roles_running_on(Transaction& tx, const std::string& cluster_id, std::uint32_t node) {
  std::vector<std::string> names;
  for (const auto& [key, row] : groups_of_node(tx, cluster_id, node)) {
    const auto group = tx.read(keys::reg_group(cluster_id, key.substr(key.rfind('/') + 1)));
    if (group && row.number(value::kOwner) == node && is_running_role(tx, cluster_id, *group))
      names.push_back(group->text("Name"));
  }
  return names;
}

// Returns the membership after a graceful stop of the node, with its vote handed over as in NodePower::stop_service().
membership::ClusterFacts after_stop(membership::ClusterFacts facts, std::uint32_t node) {
  for (membership::NodeFacts& each : facts.nodes)
    if (each.number == node) each.service = membership::Service::Stopped;
  const membership::Occasion handover{membership::Occasion::Kind::Decision};
  return membership::derive(facts, membership::survives(facts, handover) ? handover : membership::Occasion{}).cluster;
}

}  // namespace

Result<NodeImpact> read_node_impact(Context context, const std::string& cluster_id, const std::string& node) {
  return look<NodeImpact>(context, cluster_id, [&](Transaction& tx) {
    NodeImpact impact;
    membership::ClusterFacts facts = MembershipRows(tx, cluster_id).facts();
    std::uint32_t number = 0;
    for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id))) {
      const std::string name =
          tx.read(keys::reg(cluster_id, node_path(number_at(key)))).value_or(Record{}).text("NodeName");
      if (same_folded(name, node)) {
        number = number_at(key);
        impact.is_up = state_of(row) == NodeState::Up;
        impact.roles = roles_running_on(tx, cluster_id, number);
      } else if (state_of(row) != NodeState::Up) {
        impact.unready[name] = "is down";
      } else if (power::is_shutting_down(row)) {
        impact.leaving.push_back(name);
        facts = after_stop(facts, number_at(key));
      }
    }
    impact.loses_quorum = facts.has_quorum && !after_stop(facts, number).has_quorum;
    for (const VolumePaths& volume : read_volume_paths(tx, cluster_id))
      for (const std::string& name : volume.lost_on)
        if (!same_folded(name, node)) impact.unready[name] = "has no path to \"" + volume.name + '"';
    return impact;
  });
}

Result<std::vector<SnapshotFact>> read_snapshot(Context context, const std::string& cluster_id) {
  return look<std::vector<SnapshotFact>>(context, cluster_id,
                                         [&](Transaction& tx) { return SnapshotReader(tx, cluster_id).read(); });
}

}  // namespace clus::model
