#pragma once
// Renames groups, resources and networks.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Renames a group; changing only the case counts, too. Fails with InvalidName, or with AlreadyExists if another group
// has that name or ID. rename_resource() and rename_network() follow the same rules.
Status rename_group(Context context, const std::string& cluster_id, const std::string& id, const std::string& name);
Status rename_resource(Context context, const std::string& cluster_id, const std::string& id, const std::string& name);
// Renames a network, after trimming spaces from the name. MS-CMRP 3.1.4.2.84 requires trimming only for networks.
Status rename_network(Context context, const std::string& cluster_id, const std::string& id, const std::string& name);

}  // namespace clus::model
