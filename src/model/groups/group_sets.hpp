#pragma once
// Group sets as callers change them: state/group_set.hpp says what they are.
#include <optional>
#include <string>
#include <vector>

#include "model/state/groups/group_set.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// GroupSetNotAvailable, here and below: there is no such set any more. Returns its id. InvalidName;
// ObjectAlreadyExists: another one is called so in any case.
Result<std::string> create_group_set(Context context, const std::string& cluster_id, const std::string& name);

// InvalidParameter: no fault or no update domain.
Result<std::string> create_availability_set(Context context, const std::string& cluster_id, const std::string& name,
                                            const AvailabilityDomains& domains, bool reserve_spare_node);

// DirNotEmpty: it has groups. What depended on it does so no more.
Status delete_group_set(Context context, const std::string& cluster_id, const std::string& id);

// Returns the names of the groups and sets that depend directly on the set.
Result<std::vector<std::string>> dependents_of_set(Context context, const std::string& cluster_id,
                                                   const std::string& id);

// At the end. GroupNotFound; ObjectAlreadyExists: it is in a set; CircularDependency: it would wait for itself.
// Of an availability set a group has the domains that are given or else those with the fewest groups; InvalidParameter:
// there are not so many, or it is no such set.
Status add_group_to_set(Context context, const std::string& cluster_id, const std::string& id,
                        const std::string& group_id, const std::optional<AvailabilityDomains>& domains = {});

// A group that is in no set is left alone. GroupNotFound.
Status remove_group_from_set(Context context, const std::string& cluster_id, const std::string& group_id);

// Of a group that is being deleted: no set and no affinity rule has it, nothing depends on it, and it depends on
// nothing.
void forget_group(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model
