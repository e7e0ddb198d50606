#pragma once
// Builds the configuration (ResourceSpec) with which a machine runs each real resource, from its properties and
// dependencies.
#include <map>
#include <optional>
#include <string>

#include "model/hosting/assignments.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/dependencies/dependency_graph.hpp"

namespace clus::model {

// Builds the run configurations of one cluster's real resources within one transaction. Caches networks and names.
class ResourceSpecs {
 public:
  ResourceSpecs(Transaction& tx, const std::string& cluster_id);

  // Returns the configuration for running the resource with the registry key `key` on `node`, or on any node if 0.
  ResourceSpec of(const Record& key, failover::NodeNumber node);

  // Returns the DNS label and addresses of the Network Name resource `id`.
  const HostName& host_name(const std::string& id);

  // Returns the subnet of the network that an address resource's Network property names.
  std::optional<Subnet> subnet(const Record& parameters);

 private:
  Record row_of(const std::string& id);
  Record parameters_of(const std::string& id);
  std::string type_name(const std::string& id);

  void add_address(ResourceSpec& spec, const Record& parameters, const Record& row, failover::NodeNumber node);
  std::string label_to_take(const std::string& id);
  bool is_in_other_subnet(const std::string& id, const Record& row);
  std::vector<std::string> addresses_below(const std::string& id);
  std::string name_below(const std::string& id, int depth);

  Transaction& tx_;
  const std::string cluster_id_;
  const DependencyGraph graph_;
  AddressResources addresses_;
  std::optional<std::vector<Record>> networks_;
  std::map<std::string, HostName> names_;  // cached results of host_name(), by resource ID

  // Caches the ID of the Network Name on which each resource depends; empty: none.
  std::map<std::string, std::string> providers_;
};

// Returns the value of the property `name`, or an empty string if it is missing.
std::string text_among(const PropertyTexts& texts, const std::string& name);

// Returns whether an address resource lets the machine choose its address, instead of naming a fixed one.
bool wants_lease(const ResourceSpec& spec);

}  // namespace clus::model
