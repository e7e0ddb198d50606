#pragma once
// Lists the resources that require fencing and may be running on this machine, with the order and timeouts of their
// stops.
//
// The list is a folder below /run with one file per lock, so that a runner without a lease can stop the resources. A
// resource is listed from before its start until it has stopped. Main thread only.
#include <map>

#include "node/host/files.hpp"
#include "node/runner/stop_order.hpp"

namespace clus::node {

class StopList {
 public:
  // Loads the entries that earlier runners have written since this boot, and deletes all other files.
  StopList(Path folder, std::string boot);

  std::vector<Leftover> leftovers() const;  // returns all entries, providers before their dependents

  void add(const Leftover& started);  // throws if the entry's file cannot be written

  // Removes a lock's entry, unless the entry belongs to another resource.
  void remove(const std::string& lock, const std::string& resource_id);

  // Updates the dependencies and timeouts of the entries whose resources are among `assignments`. An entry's file stays
  // unchanged while /run is full.
  void follow(const std::vector<model::Assignment>& assignments);

 private:
  Path file_of(const std::string& lock) const;

  const Path folder_;
  const std::string boot_;
  std::map<std::string, Leftover> entries_;  // by lock name
};

}  // namespace clus::node
