#pragma once
// What has to be known and done before resources are deleted that a resource DLL runs.
#include <functional>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

// Returns the ids of the resources that a change would delete, or why it would be refused. Nothing is changed.
Result<std::vector<std::string>> resources_deleted_by(Context context, const std::string& cluster_id,
                                                      const std::function<Status(Context)>& change);

// Orders all resources of a group to terminate, as DestroyClusterGroup does.
Status terminate_group(Context context, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model
