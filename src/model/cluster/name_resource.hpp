#pragma once
// The resource by whose name a cluster is reached.
#include <string>

#include "model/catalog/plan.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Of which kind it is, if there is one.
Result<NameResource> name_resource(Context context, const std::string& cluster_id);

Result<bool> is_name_resource(Context context, const std::string& cluster_id, const std::string& resource_id);

// Whether another name resource could be called so. InvalidName; ClusterNameExists: a cluster is; ObjectAlreadyExists: a node is, or a
// name resource of the cluster.
Status check_new_name(Context context, const std::string& cluster_id, const std::string& name);

}  // namespace clus::model
