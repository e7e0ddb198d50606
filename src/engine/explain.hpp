#pragma once
// Builds the error texts for a cluster that cannot be opened. Each function that returns an Error also sets its text as
// the thread's error cause (see ClusapiGetErrorCause).
#include <string>

#include "base/error.hpp"
#include "config/config.hpp"
#include "model/cluster/view.hpp"
#include "model/ground/transaction.hpp"

namespace clus::engine {

// Returns where the clusters are stored, for messages: "the state folder /x" or "the site".
std::string place_of(const config::Config& config);

// Reports that no cluster, node or address is called `name`, and lists the existing clusters. Returns
// RpcServerUnavailable.
Error no_such_cluster(model::Context context, const config::Config& config, const std::string& name);

// Reports that the caller named no cluster, and that `computer` is not a node of any. Returns EndpointNotRegistered.
Error no_local_cluster(model::Context context, const config::Config& config, const std::string& computer);

// Reports a damaged record, unless the store has already recorded a more specific cause. Returns DatabaseCorrupt.
Error database_is_damaged(const config::Config& config);

// Reports that the cluster was destroyed or has no quorum. Returns RpcServerUnavailable.
Error cluster_is_down(const model::ClusterView& view);

}  // namespace clus::engine
