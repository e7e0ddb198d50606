#pragma once
// The one place that decides what a name or an address means. OpenCluster and GetNodeClusterState ask here, and the front
// ends through computer_lookup.hpp. docs/reference/computers.md#names
//
// The address to which a simulated name resolves stands for that name. Then the first match counts:
//   1. a cluster or a node, by name, unambiguous NetBIOS name or address; the address of a role
//   2. a name of the caller's own computer: an empty one, its host name, localhost
//   3. the name of a role that is online
//   4. a described computer or a former node
//   5. any other name of a name resource
// Any thread may call. A match applies what is due in the cluster of a role.
#include <optional>
#include <string>
#include <vector>

#include "engine/engine.hpp"
#include "model/state/computers/access_names.hpp"

namespace clus::engine {

struct NameMatch {
  std::string name;             // as asked; for a resolved address, its name
  Result<std::string> cluster;  // the ID of the cluster that the name opens, or the error of Engine::find()
  std::string cause{};          // of that error

  std::string computer{};  // the name of a stored computer, or of the caller's own
  bool is_own = false, is_stored = false;
  std::optional<model::AccessName> access_point{};  // instead of a computer
  bool is_in_other_domain = false;                  // only the first label is that of the access point
  std::shared_ptr<model::ViewCache> views{};        // of the access point's cluster, or else of `cluster`

  Error unreadable = Error::None;  // a part of the state that may have the name
};

// `default_domain` is that of a cluster that names none.
NameMatch match_name(Engine& engine, const std::string& name, const std::string& default_domain);

// Judges by the leniencies whether the name of an access point leads anywhere: RpcServerUnavailable, with a cause.
// `call` is that of a Violation.
Status check_access_point(Engine& engine, const NameMatch& match, const std::string& call);

// Returns the first labels of all simulated names.
Result<std::vector<std::string>> simulated_names(Engine& engine);

// Returns the address in 127/8 to which a simulated name resolves, so that no packet for it leaves the host.
std::string loopback_address_of(const std::string& host_name);

// Applies what is due first. It also returns the view of a cluster without quorum. Null: it cannot be read.
std::shared_ptr<const model::ClusterView> settled_view(Engine& engine, model::ViewCache& views);

}  // namespace clus::engine
