#pragma once
// The events of a cluster that people care about, with their reasons.
#include <chrono>
#include <cstddef>
#include <deque>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "json.hpp"
#include "objects.hpp"

namespace clusctl::ui {

// "object" and "change" are the words of `clusctl watch`.
struct Event {
  std::string object{}, change{}, name{};
  std::string value{};  // a state, or the id of an owner
  std::string id{};
  std::chrono::system_clock::time_point time = std::chrono::system_clock::now();
};

// What the events say of a group, as it was at the last of them.
struct GroupNews {
  std::string name, node_id;
  std::string state;  // empty: as before
  bool is_deleted = false;
};

struct Fetched {
  bool any = false;  // also those that are of no interest
  std::deque<Event> events;
  std::size_t left_out = 0;                           // before these, because there were too many
  std::unordered_map<std::string, GroupNews> groups;  // by id
  bool has_gap = false;                               // the groups may have changed in other ways, too
};

class EventPort {
 public:
  explicit EventPort(HCLUSTER cluster);  // throws its failure

  // Waits for an event, and takes those that follow at once. Returns false when the port is of no more use.
  bool fetch(std::chrono::milliseconds patience, Fetched& fetched);

 private:
  DWORD fetch_one(DWORD timeout_ms, Fetched& fetched);
  void note(Event event, std::string parent_id, Fetched& fetched);

  std::shared_ptr<std::remove_pointer_t<HCHANGE>> port_;
  std::vector<WCHAR> name_, id_, parent_, carried_;
  std::unordered_map<std::string, std::string> group_states_;  // by id; a move reports the same state again
};

// Each entry has "number", "time" in milliseconds since 1970, "object", "change", "name", "value" and "reason".
class Timeline {
 public:
  void add(const Event& event, const std::string& reason = {});

  // `nodes` are records. Without a cluster, events get no reasons.
  void add(const Fetched& fetched, const Json& nodes, HCLUSTER cluster);

  // Returns the entries that were added since the last call.
  Json take_new();
  Json all() const { return entries_; }

 private:
  std::deque<Json> entries_;
  std::size_t added_ = 0, taken_ = 0;
};

// Returns the id itself if none of the records has it.
std::string name_of_node(const Json& nodes, const std::string& id);

}  // namespace clusctl::ui
