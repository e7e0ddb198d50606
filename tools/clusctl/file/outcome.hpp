#pragma once
// Warns where a cluster has not become what its description says, although no step has failed.
#include "description.hpp"
#include "opened.hpp"

namespace clusctl::file {

// Returns whether the description wants the resource online, and it was Failed when the cluster was surveyed.
bool was_failed(const Object& resource);

void warn_if_resource_failed(HCLUSTER cluster, const Object& resource);

// Warns of each resource for which was_failed() holds, and which is still Failed.
void warn_of_old_failures(HCLUSTER cluster, const Object& wanted);

// Warns if the start of a group or shared volume waits, as for a provider or an affinity rule.
void warn_if_waiting(HCLUSTER cluster, const Object& group);

// Warns of each group and shared volume that is not on the node which the file names. `file` is not merged.
void warn_of_other_nodes(HCLUSTER cluster, const Object& file);

}  // namespace clusctl::file
