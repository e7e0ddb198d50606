#pragma once
// Prepares the deletion of resources that a resource DLL runs, so that the DLL can be notified first.
#include <functional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Runs `change` without committing it, and returns the IDs of the resources that it would delete, or its error.
Result<std::vector<std::string>> resources_deleted_by(Context context, const std::string& cluster_id,
                                                      const std::function<Status(Context)>& change);

// Begins to terminate all resources of a group, as DestroyClusterGroup does.
Status terminate_group(Context context, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model
