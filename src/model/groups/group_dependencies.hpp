#pragma once
// What groups and group sets depend on. The expression of each stands as a value of the registry's key
// GroupDependencies, in its canonical form, over ids: a group depends on groups and sets, a set on sets, and needs all
// of them.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct GroupOrSet {
  bool is_set = false;
  std::string id;
};

// GroupNotFound, GroupSetNotAvailable, here and below: one of them is no more.
// DependencyAlreadyExists: also when the provider is a set, and the dependent depends on another one already.
// CircularDependency: the provider waits for the dependent. Between sets that is InvalidParameter, and so is a set
// without groups and one that is not global as the provider of one that is.
Status add_group_dependency(Context context, const std::string& cluster_id, const GroupOrSet& dependent,
                            const GroupOrSet& provider);

// DependencyNotFound
Status remove_group_dependency(Context context, const std::string& cluster_id, const GroupOrSet& dependent,
                               const GroupOrSet& provider);

// By ids or by names in any case: of groups and sets for a group, groups first; of sets for a set. Empty text: it
// depends on none any more. InvalidParameter: it is no such expression, or has an "or"; GroupNotFound,
// GroupSetNotFound: one of the names is none; otherwise as above.
Status set_group_dependency_expression(Context context, const std::string& cluster_id, const GroupOrSet& dependent,
                                       const std::string& text);

// ---- on sets of other clusters in the same store
// ----------------------------------------------------------------------

// RpcServerUnavailable: there is no such cluster; GroupSetNotFound: it has no such set. InvalidParameter: it is the own
// cluster, or would wait for the dependent; one of the sets has no groups. DependencyAlreadyExists.
Status add_cross_cluster_dependency(Context context, const std::string& cluster_id, const std::string& set_id,
                                    const std::string& cluster_name, const std::string& set_name);

// DependencyNotFound. The cluster and its set need not be there any more.
Status remove_cross_cluster_dependency(Context context, const std::string& cluster_id, const std::string& set_id,
                                       const std::string& cluster_name, const std::string& set_name);

}  // namespace clus::model
