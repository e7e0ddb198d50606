#pragma once
// How the resources of a group start, stop and fail on its owner. Pure.
//
//           start            report            stop             report
//   Offline ----> OnlinePending ----> Online ----> OfflinePending ----> Offline
//      ^               |                |               |
//      |               +----------------+---------------+  it fails, or no report comes in time
//      |                                v
//      |                   Failed, and ordered to terminate ----> Failed and stuck: its group cannot leave. It is
//      |                                | report          fails   terminated again after RetryPeriodOnFailure, or at
//      |                                v                         the next command
//      +----------------------------- Failed
//
// What has failed starts again after its delay, as often as its threshold says within its period. Then, if it may, the
// whole group goes to another node. At last it starts again after RetryPeriodOnFailure. A stop that has failed counts
// for none of this: the group goes on its way, and a resource that is not wanted stays failed. Nor does an address
// without a link count: see links.hpp.
#include <optional>
#include <string>
#include <vector>

#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

// In one moment, so that what fails at once and for ever comes to rest: then it goes on a moment later.
inline constexpr std::int64_t kMoment_ms = 1;

// It is offline, and nothing of its past counts. Only for a resource of which nothing can run any more.
void rest(Resource& resource);

// Returns whether a resource that is not wanted has failed on its way offline. It stays failed until the next command.
bool stays_failed(const Resource& resource);

// Returns whether the report tells nothing new: it neither ends the open order, nor tells that what is online has failed.
bool is_late(const Report& report, const Resource& resource);

// From now on each resource is wanted as its PersistentState says.
void want_what_persists(Group& group);

// Which resources are to be online: those that are wanted, and for which enough of what they need is wanted, too.
// Those on standby are not: see subnets.hpp.
std::vector<bool> meant_online(const Group& group);

// The resources of one group during one look at it.
class Running {
 public:
  Running(Group& group, const World& world);

  // Acts on the reports that have arrived.
  void hear_reports();

  // Ends the orders whose time is up, and tries again what has waited long enough.
  void end_what_is_due();

  // Each of the two returns whether anything has changed.
  bool step();      // towards what is meant to be online
  bool stop_all();  // those first that others do not rely on

  // Lets the resource fail at a caller's request.
  void fail(std::size_t resource, Error status);

  // Ends whatever runs of the resource by force. It is offline once that is confirmed, and no failure counts.
  void terminate(std::size_t resource);

  // Orders what is stuck to terminate once more.
  void retry_stuck();

  void wake_at(std::int64_t time_ms);  // 0: never mind
  std::int64_t next_due() const;       // when to look at the group again by itself; 0: not

 private:
  bool is_online(std::size_t i) const { return group_.resources[i].state == ResourceState::Online; }
  bool has_come(std::int64_t time_ms) const { return time_ms != 0 && time_ms <= world_.now_ms; }
  bool is_relied_on(std::size_t provider) const;
  bool may_start(const Resource& resource);

  bool bring_online(std::size_t i);
  bool bring_offline(std::size_t i);
  bool pull_down(std::size_t i);

  void give(std::size_t i, Task task);
  void hear_reports(std::size_t i);
  void end_order(std::size_t i, Error status, std::string why);

  void note_failure(std::size_t i, Failure::In in, Error status, std::string why);
  void fail(std::size_t i, Failure::In in, Error status, std::string why);
  void recover(Resource& resource);
  bool follow_link(std::size_t i);
  void try_again(std::size_t i);
  void retry_later(Resource& resource) const;

  Group& group_;
  const World& world_;
  const std::vector<std::size_t> order_;
  std::vector<std::vector<std::size_t>> dependents_;
  std::optional<StartOrder> start_order_;
  std::int64_t wake_ms_ = 0;
};

}  // namespace clus::failover
