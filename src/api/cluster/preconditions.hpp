#pragma once
// What the documentation asks of callers and a real cluster may let pass: an advisory, and in strict mode an error,
// so that an author finds it before production does.
#include "base/result.hpp"
#include "engine/engine.hpp"

namespace clus::api {

// CreateCluster: this thread is in COM's multithreaded apartment (Windows). CoNotInitialized.
Status check_com(engine::Engine& engine);

// AddClusterNode: the cluster has existed for 30 seconds. JoinInProgress.
Status check_age(engine::Engine& engine, const model::ClusterView& view);

// Windows is known to refuse the following, so they go by the rule of base/strict.hpp.

// AddClusterNode: the cluster has fewer than 64 nodes.
Status check_room_for_node(engine::Engine& engine, const model::ClusterView& view);

// DestroyCluster: it has only core groups.
Status check_no_roles(engine::Engine& engine, const model::ClusterView& view);

}  // namespace clus::api
