#pragma once
// The objects of a cluster as a port knows them: names to tell of what happens to them, and states to tell whether
// anything has happened.
#include <array>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/cluster_types.hpp"
#include "model/state/nodes/network_states.hpp"
#include "notify/changes.hpp"
#include "notify/kinds.hpp"
#include "notify/picture.hpp"

namespace clus::notify {

using Id = std::pair<ObjectType, std::string>;       // folded

struct Object {
  std::string id, name;
  std::string node, network;               // of an interface: ids of its node and its network
  bool has_carrier = true;                 // of an interface
  model::Connectivity connectivity{};      // the same
  std::string type_name;                   // of a resource
  std::string volume, volume_guid;         // of a resource that is a shared volume: its name, and the id of the volume
  std::uint32_t volume_state = 0;          // and CLUSTER_SHARED_VOLUME_STATE
  std::uint32_t upgrades = 0, upgraded_on = 0;   // of a resource: how often its DLL was replaced, and the node of the last time
  bool has_owner_list = false;             // of a resource or a type: else it may run on all nodes
  std::uint32_t state = 0;                 // NodeState, ResourceState, GroupState, NetworkState; of a set its StatusInformation
  std::uint32_t owner = 0;                 // of a group: the node that has it
  std::uint32_t startup_count = 0;         // of a set
  std::vector<std::string> contains;       // folded ids: of a group those of its resources, of a set those of its groups
};

class Mirror {
 public:
  // RpcServerUnavailable: there is no such cluster. For `at` see Picture::load().
  static Result<Mirror> load(store::Store& store, const std::string& cluster_id, Detail detail, store::Revision at);

  const std::string& cluster_id() const { return cluster_id_; }
  const std::string& name() const { return name_; }
  Picture& picture() const { return *picture_; }
  bool holds(ObjectType type) const;

  // With Detail::ChangedNodes: reads the nodes that the changes concern, as they were before them.
  void read_nodes_of(const Changes& changes);

  using Objects = std::map<std::string, Object>;     // by folded id
  const Objects& all(ObjectType type) const { return objects_[static_cast<std::size_t>(type)]; }
  Objects& all(ObjectType type) { return objects_[static_cast<std::size_t>(type)]; }
  Object* find(ObjectType type, const std::string& folded_id);
  const Object* last_node(std::uint32_t number);     // also an evicted one, whose groups leave it afterwards
  Object* group_of(const std::string& folded_resource_id);
  const std::string* set_of(const std::string& folded_group_id) const;   // its folded id; null: it is in none

  bool has_quorum() const { return quorum_; }
  void set_quorum(bool quorum) { quorum_ = quorum; }

  const model::NetworkFaults& network_faults() const { return network_faults_; }
  const std::vector<faults::Fault>& path_faults() const { return path_faults_; }
  bool read_faults(const model::Record& record);     // returns whether those of networks have changed
  void derive_routes();                              // before the states of interfaces are derived
  bool has_route(const Object& interface) const { return !without_route_.contains(interface.id); }

  void read_root(const model::Record& record);
  Object& read(const ObjectKind& kind, const std::string& folded_id, const model::Record& record);
  void remove(ObjectType type, const std::string& folded_id);
  void read(const RowChange& row);                   // does nothing when there is no such object

  // Returns the state of a group, a set, an interface or a network, which follows from those of other objects: of a set from its
  // groups, of a network from its interfaces.
  std::uint32_t derived_state(ObjectType type, const Object& object);

 private:
  Mirror(std::string cluster_id, std::unique_ptr<Picture> picture)
      : cluster_id_(std::move(cluster_id)), picture_(std::move(picture)) {}
  void read_picture();
  void read_node(std::string_view id);
  using Holders = std::map<std::string, std::string>;
  static void read_contains(Holders& holders, const std::string& folded_id, Object& holder, const model::Record& record);

  std::string cluster_id_, name_;
  std::unique_ptr<Picture> picture_;
  bool quorum_ = true;
  model::NetworkFaults network_faults_;
  std::vector<faults::Fault> path_faults_;
  std::set<std::string> without_route_;              // ids of interfaces
  std::array<Objects, kObjectTypes> objects_;        // by ObjectType
  Objects evicted_;
  Holders groups_, sets_;                            // folded ids: of a resource that of its group, of a group that of its set
};

ObjectType type_of(RowChange::Kind kind);

// Returns the state that an object has before anything is known of it.
std::uint32_t first_state(ObjectType type);

// What an object is when its row says nothing, or there is none.
std::uint32_t state_in(const RowChange& row);

bool is_up(const Object& node);                      // paused ones are up, too

}  // namespace clus::notify
