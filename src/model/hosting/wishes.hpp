#pragma once
// Reads what real resources are to run, out of their properties and dependencies.
#include <map>
#include <optional>
#include <string>

#include "model/hosting/assignments.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/dependencies/dependency_graph.hpp"

namespace clus::model {

// The wishes of one cluster within a transaction over its scope. It reads networks and names once.
class Wishes {
 public:
  Wishes(Transaction& tx, const std::string& cluster_id);

  // `key` is that of the resource in the registry. `node` is where it is to run; 0: on any.
  Wish of(const Record& key, failover::NodeNumber node);

  // For a Network Name.
  const HostName& host_name(const std::string& id);

  // Returns the subnet of the network that an address names.
  std::optional<Subnet> subnet(const Record& parameters);

 private:
  Record row_of(const std::string& id);
  Record parameters_of(const std::string& id);
  std::string type_name(const std::string& id);

  void add_address(Wish& wish, const Record& parameters, const Record& row, failover::NodeNumber node);
  std::string label_to_take(const std::string& id);
  bool is_in_other_subnet(const std::string& id, const Record& row);
  std::vector<std::string> addresses_below(const std::string& id);
  std::string name_below(const std::string& id, int depth);

  Transaction& tx_;
  const std::string cluster_id_;
  const DependencyGraph graph_;
  AddressResources addresses_;
  std::optional<std::vector<Record>> networks_;
  std::map<std::string, HostName> names_;         // by the id of the Network Name
  std::map<std::string, std::string> providers_;  // the Network Name on which a resource depends; empty: none
};

// Returns an empty text for one that is missing.
std::string text_among(const PropertyTexts& texts, const std::string& name);

// Returns whether the wish of an address asks the machine to choose one.
bool wants_lease(const Wish& wish);

}  // namespace clus::model
