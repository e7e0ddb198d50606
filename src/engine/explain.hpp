#pragma once
// Tells why there is no cluster to work with, by what the state folder holds. Each returns the error of its case.
#include <string>

#include "base/error.hpp"
#include "config/config.hpp"
#include "model/cluster/view.hpp"
#include "model/transaction.hpp"

namespace clus::engine {

// "the state folder /x" or "the site".
std::string place_of(const config::Config& config);

// Nothing is called `name`.
Error no_such_cluster(model::Context context, const config::Config& config, const std::string& name);

// None is named, and this computer says not which one is meant.
Error no_local_cluster(model::Context context, const config::Config& config, const std::string& computer);

// A record of the database is not what was written; unless the store has told it of the database itself.
Error database_is_damaged(const config::Config& config);

// It has been destroyed, or has no quorum.
Error cluster_is_down(const model::ClusterView& view);

}  // namespace clus::engine
