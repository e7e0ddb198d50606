#pragma once
// Tracks the storage capacity of this machine and of the others, from which the daemon derives the site's quota.
// Thread-safe.
#include <map>
#include <mutex>
#include <optional>

#include "node/host/settings.hpp"
#include "node/site/capacity.hpp"

namespace clus::node {

// Returns an etcd member's backend quota in bytes, or 0 if the member does not answer.
std::int64_t quota_of(const net::Address& member);

class Room {
 public:
  Room(Files files, std::string machine);

  void measure();  // rereads the sizes of /run and of memory, which can change while the daemon runs
  void note_quota(std::int64_t bytes);

  // Returns the limit on the state's size that this machine asks the others to respect. Returns nothing while /run is
  // nearly full despite that limit, because one unhealthy machine must not stop the site.
  std::optional<Capacity> demand() const;

  // Records another machine's capacity limit, in memory. The limit still applies while that machine is down, until it
  // leaves the site or this daemon restarts.
  void note_demand(const Machine& machine, const std::optional<Capacity>& demand);
  void keep_only(const Roster& roster);

  Capacity of_site() const;

  // Returns a warning, with its remedy, for each file system of this machine that is nearly full.
  std::vector<std::string> shortages(bool has_member) const;

 private:
  const Files files_;
  const std::string machine_;
  mutable std::mutex mutex_;  // guards the following fields
  Supplies supplies_;
  Capacity own_;
  bool is_run_short_ = false;
  std::map<std::string, Capacity> others_;  // the other machines' limits, by machine id
};

}  // namespace clus::node
