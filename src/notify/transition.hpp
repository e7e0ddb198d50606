#pragma once
// Gives access to a cluster's objects before and after one transaction, and collects the notification events for it.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "notify/mirror.hpp"

namespace clus::notify {

class Transition {
 public:
  // Applies one transaction to `mirror`, the in-memory copy of the cluster, and remembers the earlier state of the
  // affected objects. `changes` is the decoded form of `batch`.
  Transition(const store::Batch& batch, const Changes& changes, Mirror& mirror);

  const Changes& changes() const { return changes_; }
  Mirror& mirror() const { return mirror_; }

  // An object that the transaction has affected. `before` is empty if it was created, and `after` is null if it was
  // deleted.
  struct Touched {
    std::string id;  // the object's case-folded ID
    std::optional<Object> before{};
    const Object* after = nullptr;
    const KeyChange* key = nullptr;  // the change to the object's registry key; null if there is none

    const Object& object() const { return after ? *after : *before; }
    bool stays() const { return before && after; }
  };
  const std::vector<Touched>& touched(ObjectType type) const { return touched_[static_cast<std::size_t>(type)]; }

  // Looks up an object by its case-folded ID, including one that this transaction has deleted. Returns null if not
  // found.
  const Object* find(ObjectType type, const std::string& folded_id) const;
  // Returns an object only if it exists both before and after the transaction, otherwise null.
  const Object* staying(ObjectType type, const std::string& folded_id) const;
  // Returns a resource's group, or its former group if this transaction has deleted the resource.
  const Object* group_of(const Object& resource) const;

  bool has_added_or_evicted_node() const;
  bool has_other_quorum() const { return other_quorum_; }
  const std::vector<faults::Fault>& earlier_path_faults() const { return earlier_path_faults_; }

  // Adds a notification event for `object`. `bit` is its CLUSTER_CHANGE value for version 1 ports, and `flag` its value
  // for version 2 ports. The returned reference is valid until the next event is added.
  Event& tell(std::uint32_t bit, ObjectType type, std::uint64_t flag, const Object& object);
  // Adds a property change event for an object. Version 1 ports get only one per object and transaction.
  Event& tell_property(ObjectType type, std::uint64_t flag, const Object& object);
  // Adds an event for the cluster as a whole. Only version 1 ports get the cluster's name with it.
  Event& tell_of_cluster(std::uint32_t bit, ObjectType type, std::uint64_t flag);
  Event& tell(Event event) { return events_.emplace_back(std::move(event)); }

  std::vector<Event> take_events() { return std::move(events_); }

 private:
  Touched& touch(ObjectType type, const std::string& folded_id);
  const Touched* find_touched(ObjectType type, const std::string& folded_id) const;
  void take_over(const KeyChange& key);
  void take_over(const RowChange& row);
  void derive_group_states();
  void derive_set_states();
  void derive_states(ObjectType type);
  void derive_state(ObjectType type, const std::string& folded_id, Object& object);
  std::string parent_of(ObjectType type, const Object& object) const;

  const Changes& changes_;
  Mirror& mirror_;
  const std::vector<faults::Fault> earlier_path_faults_ = mirror_.path_faults();
  // The affected objects, by type, in the order of their first change.
  std::array<std::vector<Touched>, kObjectTypes> touched_;
  std::map<Id, std::size_t> positions_;
  // Maps each deleted resource to its former group, by case-folded ID.
  std::map<std::string, std::string> former_groups_;
  bool other_quorum_ = false;
  std::set<Id> told_property_;
  std::vector<Event> events_;
};

}  // namespace clus::notify
