#pragma once
// The resources that require fencing and may run on this machine, with the order and the timeouts of their stops.
//
// The list is a folder below /run, with a file for each lock, so that a runner without a lease can stop the resources.
// A resource is listed from before its start until it has stopped. For the main thread.
#include <map>

#include "node/host/files.hpp"
#include "node/runner/stop_order.hpp"

namespace clus::node {

class StopList {
 public:
  // Reads what earlier runners of this boot have listed.
  StopList(Path folder, std::string boot);

  std::vector<Leftover> leftovers() const;  // providers first

  void add(const Leftover& started);  // throws a Refusal

  // Does nothing if the lock is listed for another resource.
  void remove(const std::string& lock, const std::string& resource_id);

  // Follows changes of dependencies and timeouts. An entry stays as it is if its resource is gone, or /run is full.
  Status refresh(model::Context context, const std::string& machine);

 private:
  Path file_of(const std::string& lock) const;

  const Path folder_;
  const std::string boot_;
  std::map<std::string, Leftover> entries_;  // by lock
};

}  // namespace clus::node
