#pragma once
// The objects of a cluster as a port knows them: names to tell of what happens to them, and states to tell whether
// anything has happened.
#include <array>
#include <map>
#include <string>
#include <vector>

#include "base/cluster_types.hpp"
#include "notify/changes.hpp"
#include "notify/kinds.hpp"

namespace clus::notify {

struct Object {
  std::string id, name;
  std::string node, network;               // of an interface: ids of its node and its network
  std::string type_name;                   // of a resource
  std::string volume, volume_guid;         // of a resource that is a shared volume: its name, and the id of the volume
  std::uint32_t volume_state = 0;          // and CLUSTER_SHARED_VOLUME_STATE
  std::uint32_t state = 0;                 // NodeState, ResourceState, GroupState, NetworkState; of a set its StatusInformation
  std::uint32_t owner = 0;                 // of a group: the node that has it
  std::uint32_t startup_count = 0;         // of a set
  std::vector<std::string> contains;       // folded ids: of a group those of its resources, of a set those of its groups
};

class Mirror {
 public:
  struct Loaded;
  // RpcServerUnavailable: there is no such cluster.
  static Result<Loaded> load(store::Store& store, const std::string& cluster_id);

  const std::string& cluster_id() const { return cluster_id_; }
  const std::string& name() const { return name_; }

  using Objects = std::map<std::string, Object>;     // by folded id
  const Objects& all(ObjectType type) const { return objects_[static_cast<std::size_t>(type)]; }
  Objects& all(ObjectType type) { return objects_[static_cast<std::size_t>(type)]; }
  Object* find(ObjectType type, const std::string& folded_id);
  Object* group_of(const std::string& folded_resource_id);

  bool has_quorum() const { return quorum_; }
  void set_quorum(bool quorum) { quorum_ = quorum; }

  void read_root(const model::Record& record);
  Object& read(const ObjectKind& kind, const std::string& folded_id, const model::Record& record);
  void remove(ObjectType type, const std::string& folded_id);
  void read(const RowChange& row);                   // does nothing when there is no such object
  void derive();                                     // the states of groups, sets, networks and interfaces

 private:
  explicit Mirror(std::string cluster_id) : cluster_id_(std::move(cluster_id)) {}
  void read_contains(const std::string& folded_id, Object& group, const model::Record& record);

  std::string cluster_id_, name_;
  bool quorum_ = true;
  std::array<Objects, 14> objects_;                  // by ObjectType
  std::map<std::string, std::string> groups_;        // folded ids: of a resource, that of its group
};

struct Mirror::Loaded {
  Mirror mirror;
  store::Revision revision = 0;
};

ObjectType type_of(RowChange::Kind kind);

// What an object is when its row says nothing, or there is none.
std::uint32_t state_in(const RowChange& row);

bool is_up(const Object& node);                      // paused ones are up, too

// States that follow from those of other objects.
GroupState state_of_group(Mirror& mirror, const Object& group);
std::uint32_t state_of_set(Mirror& mirror, const Object& set);                       // from the states of its groups
NetworkState state_of_interface(Mirror& mirror, const Object& interface);
NetworkState state_of_network(const Mirror& mirror, const Object& network);   // from the states of its interfaces

}  // namespace clus::notify
