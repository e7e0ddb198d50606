#pragma once
// The objects of a cluster before and after one transaction, and the events that have been told of it so far.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "notify/mirror.hpp"

namespace clus::notify {

class Transition {
 public:
  // Brings the mirror to the end of the batch, whose content is `changes`.
  Transition(const store::Batch& batch, const Changes& changes, Mirror& mirror);

  const Changes& changes() const { return changes_; }
  Mirror& mirror() const { return mirror_; }

  // An object whose key, row or state has changed. At least one of its two forms is there.
  struct Touched {
    std::string id;  // folded
    std::optional<Object> before{};
    const Object* after = nullptr;
    const KeyChange* key = nullptr;  // null: its key is as it was

    const Object& object() const { return after ? *after : *before; }
    bool stays() const { return before && after; }
  };
  const std::vector<Touched>& touched(ObjectType type) const { return touched_[static_cast<std::size_t>(type)]; }

  const Object* find(ObjectType type, const std::string& folded_id) const;     // also one that is gone by now
  const Object* staying(ObjectType type, const std::string& folded_id) const;  // one that is neither new nor gone
  const Object* group_of(const Object& resource) const;                        // the last one, of one that is gone

  bool has_other_nodes() const;  // one has come or gone
  bool has_other_quorum() const { return other_quorum_; }
  const std::vector<faults::Fault>& earlier_path_faults() const { return earlier_path_faults_; }

  // Each of these adds an event. The result is valid until the next one is added.

  // Of an object, with its id, name, parent and type. `bit` is for ports of the first kind, `flag` for the second.
  Event& tell(std::uint32_t bit, ObjectType type, std::uint64_t flag, const Object& object);
  // The same with the object's bit for properties, which a port of the first kind gets once for a transaction.
  Event& tell_property(ObjectType type, std::uint64_t flag, const Object& object);
  // Of the cluster as a whole: only a port of the first kind is told its name.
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
  std::array<std::vector<Touched>, kObjectTypes> touched_;  // in the order of the batch
  std::map<Id, std::size_t> positions_;
  std::map<std::string, std::string> former_groups_;  // folded ids, by those of resources that are gone
  bool other_quorum_ = false;
  std::set<Id> told_property_;
  std::vector<Event> events_;
};

}  // namespace clus::notify
