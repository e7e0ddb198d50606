#pragma once
// What the setup calls require before they begin.
#include "base/result.hpp"
#include "engine/engine.hpp"

namespace clus::api {

// CreateCluster: this thread is in COM's multithreaded apartment (Windows). CoNotInitialized in strict mode.
Status check_com(engine::Engine& engine);

// AddClusterNode: the cluster has existed for 30 seconds. JoinInProgress in strict mode.
Status check_age(engine::Engine& engine, const model::ClusterView& view);

// AddClusterNode: the cluster has fewer than 64 nodes.
Status check_room_for_node(engine::Engine& engine, const model::ClusterView& view);

// DestroyCluster: it has only core groups.
Status check_no_roles(engine::Engine& engine, const model::ClusterView& view);

}  // namespace clus::api
