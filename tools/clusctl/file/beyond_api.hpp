#pragma once
// What no function of the API reads or changes. These use the test interface, and so are only for clusters of this library.
// Failures are thrown.
#include <string>
#include <utility>

#include "../session.hpp"
#include "description.hpp"

namespace clusctl::file {

class BeyondApi {
 public:
  explicit BeyondApi(std::string cluster) : name_(std::move(cluster)) {}

  bool is_real() const;
  FaultEntries faults() const;

  void clear_faults(const FaultEntries& some) const;  // of those that faults() has returned
  void add_fault(const clus::faults::Fault& fault) const;
  void set_down(const std::string& node, bool is_down) const;
  void set_core(const std::string& resource_id, bool is_core) const;

  // Gives the cluster the networks and the interfaces of the description.
  void lay_networks(const Object& cluster) const;

 private:
  Session session_;
  std::string name_;
};

}  // namespace clusctl::file
