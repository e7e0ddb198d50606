#pragma once
// What resources of a cluster depend on. The expression of a resource stands as a value of the registry's key Dependencies, in
// its canonical form, over ids.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// ResourceNotFound here and below: there is no such resource.
Result<std::string> dependency_expression(Context context, const std::string& cluster_id, const std::string& id);

// Resources by id or by name in any case; empty text: none are needed any more. InvalidParameter: it is no expression, or
// one of its resources is in another group. CircularDependency: the resource itself, or one that depends on it.
// DependencyNotAllowed: the resource, or one that it is to need, is the quorum resource.
// refusal::kTreeTooDeep: a chain would have more than 100 resources.
Status set_dependency_expression(Context context, const std::string& cluster_id, const std::string& id, const std::string& text);

// One more that is needed. DependencyAlreadyExists, and as above.
Status add_dependency(Context context, const std::string& cluster_id, const std::string& id, const std::string& on);
// DependencyNotFound. ResourceOnline: `on` is online and one of several alternatives, and the resource runs.
Status remove_dependency(Context context, const std::string& cluster_id, const std::string& id, const std::string& on);

// None: `id` could be made to depend on `on`. Else what speaks against it, by the codes of MS-CMRP 3.1.4.2.22.
Status may_depend(Context context, const std::string& cluster_id, const std::string& id, const std::string& on);

// The name that clients use for the resource: that of the nearest Network Name resource it depends on. DependencyNotFound.
Result<std::string> network_name(Context context, const std::string& cluster_id, const std::string& id);

}  // namespace clus::model
