#pragma once
// What a daemon knows of the room on its machine, and on the others. May be used from several threads.
#include <map>
#include <mutex>
#include <optional>

#include "node/host/settings.hpp"
#include "node/site/capacity.hpp"

namespace clus::node {

// Returns the quota that a member has; 0: it does not answer.
std::int64_t quota_of(const net::Address& member);

class Room {
 public:
  Room(Files files, std::string machine);

  void measure();  // the file system of the copy and the memory, which may change while the daemon runs
  void note_quota(std::int64_t bytes);

  // What this machine asks of the others. Nothing while /run is nearly full: it has not helped, and one sick machine must
  // not stop the site.
  std::optional<Capacity> demand() const;

  // The last demand of a machine counts while it is down, and until it leaves the roster.
  void note_demand(const Machine& machine, const std::optional<Capacity>& demand);
  void keep_only(const Roster& roster);

  Capacity of_site() const;

  // Returns what lacks space on this machine, with the remedies.
  std::vector<std::string> shortages(bool has_member) const;

 private:
  const Files files_;
  const std::string machine_;
  mutable std::mutex mutex_;  // of what follows
  Supplies supplies_;
  Capacity own_;
  bool is_run_short_ = false;
  std::map<std::string, Capacity> others_;  // by the ids of their machines
};

}  // namespace clus::node
