#pragma once
// Predicts whether a group or resource will reach the state that a caller waits for. A wait fails only for a known
// cause that will not clear by itself. RetryPeriodOnFailure and failback windows are too distant to wait for.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/hosting/hosting.hpp"
#include "model/hosting/obstacles.hpp"
#include "model/state/groups/group_graph.hpp"

namespace clus::model {

// The state that a caller waits for. The values match CLUSAPI_GOAL_*.
enum class Goal : std::uint32_t { Settled = 0, Online = 1, Offline = 2 };

// A prediction of whether a group or resource will reach the state that a caller waits for.
struct Prospect {
  Error outcome = Error::None;  // None: state reached; IoPending: on its way; else why it is unreachable
  std::string why{};            // explains the outcome to the user
};

// Predicts whether one cluster's groups and resources will reach a given state, within one transaction. Writes nothing.
class Prospects {
 public:
  Prospects(Transaction& tx, const std::string& cluster_id, Hosting& hosting);

  Prospect of(const failover::Group& group, Part part, Goal goal);

  // Predicts whether the resource `part`, or else all the group's resources, will reach their desired state.
  Prospect of_what_is_wanted(const failover::Group& group, Part part);

 private:
  bool is_due(const std::string& group_id);
  std::optional<Prospect> activity(const failover::Group& group);

  Prospect of_settling(const failover::Group& group);
  Prospect of_stop(const failover::Group& group, Part part);
  Prospect of_start(const failover::Group& group, Part part);
  Prospect of_offline_resource(const failover::Group& group, std::size_t resource);

  std::optional<Prospect> bar_of_place(const failover::Group& group, const failover::Resource& resource);
  std::optional<Prospect> hope_for_place(const failover::Group& group);
  std::optional<Prospect> bar_of_providers(const failover::Group& group);
  Prospect of_set(const GroupSet& set);
  Prospect of_provider(const std::string& group_id);

  Transaction& tx_;
  const std::string cluster_id_;
  Hosting& hosting_;
  const failover::World& world_;
  GroupGraph graph_;
  Affinities affinities_;
  std::map<std::string, Prospect> providers_;  // cached predictions for provider groups, by group ID
  int depth_ = 0;                              // the recursion depth of of_provider()
};

}  // namespace clus::model
