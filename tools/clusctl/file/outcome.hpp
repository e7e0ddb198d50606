#pragma once
// Warnings for a cluster that has not reached the state in its file, although no step of `apply` failed.
#include "description.hpp"
#include "opened.hpp"

namespace clusctl::file {

// Returns whether the resource should be online, but was Failed before `apply` began.
bool was_failed(const Object& resource);

void warn_if_resource_failed(HCLUSTER cluster, const Object& resource);

// Warns about each resource that should be online, was Failed before `apply` began, and is still Failed.
void warn_of_old_failures(HCLUSTER cluster, const Object& wanted);

// Warns if a group or shared volume is waiting to start, for example for a group dependency or an affinity rule.
void warn_if_waiting(HCLUSTER cluster, const Object& group);

// Warns about each group and shared volume that is not on the node that the file names. Pass the file as it was before
// merge().
void warn_of_other_nodes(HCLUSTER cluster, const Object& file);

}  // namespace clusctl::file
