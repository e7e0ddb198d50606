#pragma once
// Resolves a name or address to a cluster, role or computer. OpenCluster and GetNodeClusterState use this directly, and
// the front ends through computer_lookup.hpp. See docs/reference/computers.md#names.
//
// The loopback address of a simulated name is first replaced by that name. Then the first match wins:
//   1. a cluster or a node, by name, unambiguous NetBIOS name or address; the address of a role
//   2. a name of the caller's own computer: an empty one, its host name, localhost. If it opens no cluster, 3 wins
//   3. the name of a role that is online
//   4. a computer that a test has described, or a former node
//   5. the name of any other network name resource
// Thread-safe. Matching applies the due timers of the cluster to which the name belongs.
#include <optional>
#include <string>
#include <vector>

#include "engine/engine.hpp"
#include "model/state/computers/access_names.hpp"

namespace clus::engine {

struct NameMatch {
  std::string name;             // the requested name, or the simulated name behind a loopback address
  Result<std::string> cluster;  // the ID of the cluster that the name opens, or the error of Engine::find()
  std::string cause{};          // the error text, if `cluster` holds an error

  std::string computer{};  // the name of the matched computer, simulated or the caller's own; empty if none
  bool is_own = false, is_stored = false;
  std::optional<model::AccessName> access_point{};  // set if the name or address is a cluster's or role's
  bool is_in_other_domain = false;                  // the name matches the access point, but its DNS domain does not
  std::shared_ptr<model::ViewCache> views{};        // cached state of the access point's cluster, or else of `cluster`

  Error unreadable = Error::None;  // the error of a failed read of the store; if set, the name may exist unmatched
};

// Resolves a name or address to a cluster, role or computer. `default_domain` applies to clusters without a domain.
NameMatch match_name(Engine& engine, const std::string& name, const std::string& default_domain);

// Fails with RpcServerUnavailable if the matched access point is offline, or was named with another domain. `call`, the
// name of the API call, selects the remedy.
Status check_access_point(Engine& engine, const NameMatch& match, const std::string& call);

// Returns the names, without domain, of all simulated computers, clusters and roles.
Result<std::vector<std::string>> simulated_names(Engine& engine);

// Returns the address in 127/8 to which a simulated name resolves, so that no packet for it leaves the host.
std::string loopback_address_of(const std::string& host_name);

// Applies the cluster's expired timers, and returns its state, even without quorum. If the state is unreadable, returns
// the last one read, or null.
std::shared_ptr<const model::ClusterView> settled_view(Engine& engine, model::ViewCache& views);

// Applies the due timers of every cluster, and ignores errors.
void settle_all_clusters(Engine& engine);

}  // namespace clus::engine
