#pragma once
// What will come of a wait for a group or a resource. It is given up only for a reason that is known and that will not go
// away by itself. RetryPeriodOnFailure and a failback window are too far off to count.
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/hosting/hosting.hpp"
#include "model/hosting/obstacles.hpp"
#include "model/state/groups/group_graph.hpp"

namespace clus::model {

// The numbers are those of CLUSAPI_GOAL_*.
enum class Goal : std::uint32_t { Settled = 0, Online = 1, Offline = 2 };

struct Prospect {
  Error outcome =
      Error::None;    // None: the goal is reached; IoPending: it goes on by itself; else it will not be reached
  std::string why{};  // in whole sentences
};

// The prospects of the groups of one cluster within a transaction over its scope. It only reads.
class Prospects {
 public:
  Prospects(Transaction& tx, const std::string& cluster_id, Hosting& hosting);

  Prospect of(const failover::Group& group, Part part, Goal goal);

  // Takes the goal from what is wanted of each resource.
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
  std::map<std::string, Prospect> providers_;  // by the id of the group
  int depth_ = 0;                              // of of_provider()
};

}  // namespace clus::model
