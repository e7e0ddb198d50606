#pragma once
// Which names reach a simulated cluster that has a domain. No DNS server is asked. docs/reference/clusters.md
#include <string>

#include "engine/name_match.hpp"

namespace clus::api {

// Returns CLUSAPI_DOMAIN, or an empty string. BadConfiguration: it is not a DNS name.
Result<std::string> domain_of_caller();

// Matches a name with that domain. It leaves an invalid one to check_resolves().
engine::NameMatch match_for_caller(engine::Engine& engine, const std::string& name);

// `name` has found the cluster by its first label. RpcServerUnavailable: DNS would not know it.
Status check_resolves(engine::Engine& engine, const model::ClusterView& view, const std::string& name);

}  // namespace clus::api
