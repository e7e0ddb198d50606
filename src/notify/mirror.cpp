#include "notify/mirror.hpp"

#include <algorithm>

#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/top/history.hpp"
#include "model/ground/keys.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/groups/group_set.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"
#include "model/state/resources/virtual_disks.hpp"
#include "notify/shared_volume.hpp"

namespace clus::notify {
namespace {

using model::Record;

template <class State>
std::uint32_t number(State state) { return static_cast<std::uint32_t>(state); }

struct RowPrefix { RowChange::Kind kind; std::string prefix; };

std::vector<RowPrefix> row_prefixes(const std::string& cluster_id) {
  return {{RowChange::Kind::Node, model::keys::run_nodes(cluster_id)},
          {RowChange::Kind::Group, model::keys::run_groups(cluster_id)},
          {RowChange::Kind::Resource, model::keys::run_resources(cluster_id)}};
}

std::vector<std::string> folded(std::vector<std::string> ids) {
  for (std::string& id : ids) id = fold_case(id);
  return ids;
}

model::ResourceStates states_of(Mirror& mirror, const std::vector<std::string>& folded_ids) {
  model::ResourceStates states;
  for (const auto& id : folded_ids)
    if (const Object* resource = mirror.find(ObjectType::Resource, id))
      states.push_back(static_cast<ResourceState>(resource->state));
  return states;
}

GroupState state_of_group(Mirror& mirror, const Object& group) {
  const auto top_level = [&](model::Transaction& tx) {
    const Record key = tx.read(model::keys::reg_group(mirror.cluster_id(), group.id)).value_or(Record{});
    return model::DependencyGraph(tx, mirror.cluster_id(), model::kResourceDependencies).top_level_among(key.list("Contains"));
  };
  return model::group_state(states_of(mirror, group.contains),
                            [&] { return states_of(mirror, folded(mirror.picture().read(top_level))); });
}

std::uint32_t state_of_set(Mirror& mirror, const Object& set) {
  std::vector<GroupState> states;
  for (const auto& id : set.contains)
    if (const Object* group = mirror.find(ObjectType::Group, id)) states.push_back(static_cast<GroupState>(group->state));
  return failover::set_status(set.startup_count, states);
}

NetworkState state_of_interface(Mirror& mirror, const Object& interface) {
  const Object* node = mirror.find(ObjectType::Node, interface.node);
  if (!node) return NetworkState::Unavailable;
  return mirror.network_faults().interface_state({interface.id, interface.network, node->name, interface.has_carrier,
                                                  mirror.has_route(interface), interface.connectivity}, is_up(*node));
}

NetworkState state_of_network(const Mirror& mirror, const Object& network) {
  std::vector<NetworkState> states;
  bool is_in_parts = false;
  for (const auto& [id, interface] : mirror.all(ObjectType::Interface)) {
    if (interface.network != network.id) continue;
    states.push_back(static_cast<NetworkState>(interface.state));
    if (states.back() == model::kInterfaceUnreachable && interface.connectivity == model::Connectivity::Partial)
      is_in_parts = true;
  }
  return model::network_state(states, is_in_parts);
}

}  // namespace

Result<Mirror> Mirror::load(store::Store& store, const std::string& cluster_id, Detail detail, store::Revision at) {
  auto picture = Picture::load(store, cluster_id, detail, at);
  if (!picture) return picture.error();
  const std::string root = model::keys::reg(cluster_id, "");
  if (!(*picture)->read([&](model::Transaction& tx) { return tx.exists(root); })) return Error::RpcServerUnavailable;
  Mirror mirror(cluster_id, *std::move(picture));
  mirror.read_picture();
  mirror.derive_routes();
  for (const ObjectType type : {ObjectType::Group, ObjectType::GroupSet, ObjectType::Interface, ObjectType::Network})
    for (auto& [id, object] : mirror.all(type)) object.state = mirror.derived_state(type, object);
  return mirror;
}

void Mirror::read_picture() {
  const auto each_record = [this](const std::string& prefix, auto&& visit) {
    picture_->for_each(prefix, [&](std::string_view rest, const store::Bytes& bytes) {
      const auto record = model::decode(bytes);
      if (!record) return;
      picture_->set_time(std::max(picture_->time(), record->written_ms));
      visit(rest, *record);
    });
  };
  each_record(model::keys::reg(cluster_id_, ""), [this](auto, const Record& root) { read_root(root); });
  for (const ObjectKind& kind : kObjectKinds)
    each_record(model::keys::reg_objects(cluster_id_, kind.stored_as),
                [&](auto, const Record& key) { read(kind, fold_case(key.name), key); });
  for (const RowPrefix& rows : row_prefixes(cluster_id_))
    each_record(rows.prefix, [&](std::string_view id, const Record& row) { read({rows.kind, row_id(rows.kind, id), row}); });
  each_record(model::keys::run_quorum(cluster_id_), [this](auto, const Record& row) { set_quorum(quorum_in(row)); });
  each_record(model::keys::faults(cluster_id_), [this](auto, const Record& record) { read_faults(record); });
}

bool Mirror::holds(ObjectType type) const {
  if (picture_->detail() == Detail::ChangedNodes) return type == ObjectType::Node;
  return picture_->detail() == Detail::Groups || !is_of_groups(type);
}

void Mirror::read_nodes_of(const Changes& changes) {
  if (picture_->detail() != Detail::ChangedNodes) return;
  for (const KeyChange& key : changes.keys)
    if (const Place place = place_of(key.path); place.kind && place.kind->type == ObjectType::Node) read_node(place.id);
  for (const RowChange& row : changes.rows) {
    if (row.kind == RowChange::Kind::Node) read_node(row.id);
    const std::uint32_t from = row.number_before(model::value::kOwner), to = row.number_after(model::value::kOwner);
    if (row.kind != RowChange::Kind::Group || !row.before || !row.after || from == to) continue;
    read_node(std::to_string(from));
    read_node(std::to_string(to));
  }
}

void Mirror::read_node(std::string_view id) {
  const std::string number(id);
  if (find(ObjectType::Node, number)) return;
  const auto record_at = [this](const std::string& key) {
    return picture_->read([&](model::Transaction& tx) { return tx.read(key); });
  };
  const auto key = record_at(model::keys::reg_object(cluster_id_, model::ObjectKind::Node, number));
  if (!key) return;
  read(*kind_of(ObjectType::Node), number, *key);
  const auto as_number = stored_number(number);
  read({RowChange::Kind::Node, number, record_at(model::keys::run_node(cluster_id_, as_number))});
}

bool Mirror::read_faults(const Record& record) {
  std::vector<faults::Fault> all = model::faults_in(record);
  const model::NetworkFaults before = std::exchange(network_faults_, model::NetworkFaults(all));
  std::erase_if(all, [](const faults::Fault& each) { return each.step != faults::Step::Path; });
  path_faults_ = std::move(all);
  return before != network_faults_;
}

void Mirror::derive_routes() {
  without_route_.clear();
  if (network_faults_.empty()) return;
  std::vector<model::Attachment> running;
  for (const auto& [id, interface] : all(ObjectType::Interface))
    if (const Object* node = find(ObjectType::Node, interface.node); node && is_up(*node))
      running.push_back({interface.id, interface.network, node->name});
  without_route_ = network_faults_.without_route(running);
}

Object* Mirror::find(ObjectType type, const std::string& folded_id) {
  Objects& objects = objects_[static_cast<std::size_t>(type)];
  const auto found = objects.find(folded_id);
  return found == objects.end() ? nullptr : &found->second;
}

const Object* Mirror::last_node(std::uint32_t number) {
  const std::string id = std::to_string(number);
  if (const Object* node = find(ObjectType::Node, id)) return node;
  const auto evicted = evicted_.find(id);
  return evicted == evicted_.end() ? nullptr : &evicted->second;
}

Object* Mirror::group_of(const std::string& folded_resource_id) {
  const auto found = groups_.find(folded_resource_id);
  return found == groups_.end() ? nullptr : find(ObjectType::Group, found->second);
}

const std::string* Mirror::set_of(const std::string& folded_group_id) const {
  const auto found = sets_.find(folded_group_id);
  return found == sets_.end() ? nullptr : &found->second;
}

void Mirror::read_root(const Record& record) { name_ = record.text("ClusterName"); }

Object& Mirror::read(const ObjectKind& kind, const std::string& folded_id, const Record& record) {
  const auto [found, is_new] = objects_[static_cast<std::size_t>(kind.type)].try_emplace(folded_id);
  Object& object = found->second;
  if (is_new) object.state = first_state(kind.type);
  object.id = record.name;
  object.name = kind.name_value ? record.text(kind.name_value) : record.name;
  object.has_owner_list = !record.list("PossibleOwners").empty();
  switch (kind.type) {
    case ObjectType::Interface:
      object.node = record.text("Node");
      object.network = record.text("Network");
      object.has_carrier = model::has_carrier(record);
      object.connectivity = model::connectivity_in(record);
      break;
    case ObjectType::Resource:
      object.type_name = record.text("Type");
      object.volume = record.text(model::kSharedVolume);
      object.volume_guid = record.text(model::kSharedVolumeGuid);
      break;
    case ObjectType::Group: read_contains(groups_, folded_id, object, record); break;
    case ObjectType::GroupSet:
      object.startup_count = model::group_set(record).count;
      read_contains(sets_, folded_id, object, record);
      break;
    default: break;
  }
  return object;
}

// A member that moves is in both holders until both have been read: the one that gains it decides.
// Most changes concern the end of the list.
void Mirror::read_contains(Holders& holders, const std::string& folded_id, Object& holder, const Record& record) {
  std::vector<std::string> now = folded(record.list("Contains"));
  auto [lost, gained] = std::mismatch(holder.contains.begin(), holder.contains.end(), now.begin(), now.end());
  for (; lost != holder.contains.end(); ++lost)
    if (const auto known = holders.find(*lost); known != holders.end() && known->second == folded_id) holders.erase(known);
  for (; gained != now.end(); ++gained) holders.insert_or_assign(*gained, folded_id);
  holder.contains = std::move(now);
}

void Mirror::remove(ObjectType type, const std::string& folded_id) {
  Object* const object = find(type, folded_id);
  if (!object) return;
  if (type == ObjectType::Group) read_contains(groups_, folded_id, *object, Record{});
  if (type == ObjectType::GroupSet) read_contains(sets_, folded_id, *object, Record{});
  if (type == ObjectType::Node) evicted_.insert_or_assign(folded_id, *object);
  objects_[static_cast<std::size_t>(type)].erase(folded_id);
}

void Mirror::read(const RowChange& row) {
  Object* const object = find(type_of(row.kind), fold_case(row.id));
  if (!object) return;
  if (row.kind == RowChange::Kind::Group) {
    object->owner = row.number_after(model::value::kOwner);
    return;
  }
  object->state = state_in(row);
  if (row.kind != RowChange::Kind::Resource) return;
  object->volume_state = volume_state_in(row);
  object->upgrades = row.number_after(model::value::kDllUpgrades);
  object->upgraded_on = row.number_after(model::value::kDllUpgradedOn);
}

std::uint32_t Mirror::derived_state(ObjectType type, const Object& object) {
  if (type == ObjectType::Group) return number(state_of_group(*this, object));
  if (type == ObjectType::GroupSet) return state_of_set(*this, object);
  return number(type == ObjectType::Interface ? state_of_interface(*this, object) : state_of_network(*this, object));
}

std::uint32_t first_state(ObjectType type) {
  if (type == ObjectType::Node) return number(NodeState::Down);
  if (type == ObjectType::Resource) return number(ResourceState::Offline);
  if (type == ObjectType::Group) return number(GroupState::Offline);
  if (type == ObjectType::GroupSet) return 0;
  return number(NetworkState::Unavailable);
}

ObjectType type_of(RowChange::Kind kind) {
  if (kind == RowChange::Kind::Node) return ObjectType::Node;
  return kind == RowChange::Kind::Group ? ObjectType::Group : ObjectType::Resource;
}

std::uint32_t state_in(const RowChange& row) {
  const std::uint32_t first = first_state(type_of(row.kind));
  if (!row.after) return first;
  const std::uint32_t state = row.after->number(model::value::kState, first);
  const bool paused = row.kind == RowChange::Kind::Node && state == number(NodeState::Up) &&
                      row.after->number(model::value::kPaused) != 0;
  return paused ? number(NodeState::Paused) : state;
}

bool is_up(const Object& node) {
  const auto state = static_cast<NodeState>(node.state);
  return state == NodeState::Up || state == NodeState::Paused;
}

}  // namespace clus::notify
