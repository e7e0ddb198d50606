#pragma once
// What the setup calls require before they begin.
#include "base/result.hpp"
#include "engine/engine.hpp"
#include "model/cluster/members.hpp"

namespace clus::api {

// CreateCluster: this thread is in COM's multithreaded apartment (Windows). CoNotInitialized in strict mode.
Status check_com(engine::Engine& engine);

// AddClusterNode: the cluster has existed for 30 seconds. JoinInProgress in strict mode.
Status check_age(engine::Engine& engine, const model::ClusterView& view);

// The following checks return themselves, for the commit to repeat; or nothing, if the caller is exempt.

// AddClusterNode: the cluster has fewer than 64 nodes.
Result<model::Precondition> check_room_for_node(engine::Engine& engine, const model::ClusterView& view);

// DestroyCluster: it has only core groups.
Result<model::Precondition> check_no_roles(engine::Engine& engine, const model::ClusterView& view);

}  // namespace clus::api
