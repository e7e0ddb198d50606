#pragma once
// Affinity rules as callers change them: state/affinities.hpp says what they are.
#include <string>

#include "failover/affinity.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// A rule is called by its name in any case, or by its id. NotFound, here and below: there is none.
// InvalidName; ObjectAlreadyExists: there is one of this name.
Status create_affinity_rule(Context context, const std::string& cluster_id, const std::string& name,
                            failover::RuleType type);
Status remove_affinity_rule(Context context, const std::string& cluster_id, const std::string& name);

// Its id.
Result<std::string> find_affinity_rule(Context context, const std::string& cluster_id, const std::string& name);

// GroupNotFound; ObjectAlreadyExists: it is in the rule.
Status add_group_to_rule(Context context, const std::string& cluster_id, const std::string& name,
                         const std::string& group_id);
// NotFound: also when the group is not in it.
Status remove_group_from_rule(Context context, const std::string& cluster_id, const std::string& name,
                              const std::string& group_id);

// Of a group that is being deleted: it is in no rule.
void forget_in_rules(Transaction& tx, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model
