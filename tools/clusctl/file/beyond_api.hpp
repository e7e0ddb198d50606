#pragma once
// What no function of the API reads or changes, or only in many calls. These use the test interface, and so are only for
// clusters of this library. Failures are thrown.
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "../session.hpp"
#include "description.hpp"

namespace clusctl::file {

// A group or a resource, as the operation `group settings` reports it.
struct Reported {
  std::string name, id;
  Settings common, own;  // what is missing has its default
  Names owners;
};

struct ReportedResource : Reported {
  std::string type;
  CLUSTER_RESOURCE_STATE state = ClusterResourceStateUnknown;
  std::string dependencies;
};

struct ReportedGroup : Reported {
  std::uint32_t type = 0;
  std::string owner;
  std::vector<ReportedResource> resources;
};

class BeyondApi {
 public:
  explicit BeyondApi(std::string cluster) : name_(std::move(cluster)) {}

  bool is_real() const;
  FaultEntries faults() const;
  Names resiliency() const;                             // the settings of quarantine and isolation that are stored
  std::map<std::string, ReportedGroup> groups() const;  // by name; only those that have nothing more to report
  void read_access(Object& cluster) const;              // without the default entries

  void set_access(const Object& cluster) const;
  void clear_faults(const FaultEntries& some) const;  // of those that faults() has returned
  void add_fault(const clus::faults::Fault& fault) const;
  void restore_fault(const clus::faults::Fault& fault) const;  // a cleared one, with its number and hits
  void set_down(const std::string& node, bool is_down) const;
  void set_core(const std::string& resource_id, bool is_core) const;

  // Gives the cluster the networks and the interfaces of the description.
  void declare_networks(const Object& cluster) const;

 private:
  void stop_node(const std::string& node) const;

  Session session_;
  std::string name_;
};

}  // namespace clusctl::file
