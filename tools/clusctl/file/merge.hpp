#pragma once
// Merges a cluster file with the existing cluster's configuration into the complete desired configuration.
#include "description.hpp"

namespace clusctl::file {

// What merge() does with existing objects and settings that the file omits.
enum class Rest {
  Stays,
  Goes,       // omitted items are deleted (--prune), except for some, such as secrets and group owners
  IsOfCreate  // the cluster was just created for this file, so its initial objects are replaced
};

// Completes the file `wanted` from the existing cluster `present`, and points each object's `present` member at its
// existing counterpart. Unmatched existing objects are to be deleted. Throws a Mistake if the file cannot be applied.
void merge(Object& wanted, const Object& present, Rest rest);

// Returns the existing objects that merge() left unmatched, and that are therefore to be deleted.
std::vector<const Object*> left_over(const Object& wanted, const Object& present);

// Returns whether the node is Down now and also in the desired configuration.
bool stays_down(const Object& wanted, std::string_view node);

}  // namespace clusctl::file
