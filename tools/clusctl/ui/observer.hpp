#pragma once
// Keeps the picture of one cluster up to date.
//
// The groups are read once, and then kept from events. The rest is small, and is read after each change.
//
// It reads through the API, as `clusctl show` does. It reads the store instead while the cluster has no quorum, and while a
// function that reads has a fault: that is meant for another program, and must not be used up by looking.
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "clusters.hpp"
#include "session.hpp"
#include "timeline.hpp"

namespace clusctl::ui {

// A message has "picture", with everything but the groups; "groups" that are new or changed; the ids of those "removed"; and
// new "events". With "whole" it replaces all before it. page/state.js has the members.
class Observer {
 public:
  // An empty name: the cluster of this computer, or else the first.
  explicit Observer(std::string name) : name_(std::move(name)) {}

  // Waits a moment for a change. Returns null if there is none.
  Json next_change();

  Json whole() const;

  // Returns whether the name that it was given has ceased to be that of its cluster.
  bool was_renamed() const { return was_renamed_; }

 private:
  using Clock = std::chrono::steady_clock;

  bool has_store_changed();
  Json find_cluster(const std::vector<KnownCluster>& clusters);
  void read(Json& picture, std::optional<Json>& groups);
  void read_through_api(const std::string& name, Json& picture, std::optional<Json>& groups);
  void note_differences(const Json& picture);
  void replace_groups(Json groups, Json& message);
  void update_groups(const Fetched& fetched, Json& message);
  void close();

  std::string name_, id_;
  bool was_renamed_ = false;
  std::optional<Session> session_;
  std::int64_t revision_ = 0;
  std::optional<Clock::time_point> retry_at_ = Clock::time_point();
  Clock::time_point rested_at_;

  std::optional<Handle> cluster_;
  std::optional<EventPort> port_;
  bool is_in_step_ = false;  // the groups were read through the API, and the port has told every change since

  Json picture_;
  std::unordered_map<std::string, Json> groups_;  // by id
  Timeline timeline_;
};

// Returns the names of nodes, resources, types, networks or interfaces, read from the store. Empty: they cannot be read.
std::vector<std::string> stored_names(const std::string& cluster, Kind kind);

}  // namespace clusctl::ui
