#pragma once
// Makes the description of the whole cluster that is wanted, out of a file and the cluster that is there.
#include "description.hpp"

namespace clusctl::file {

// What becomes of the things that the file does not have.
enum class Rest {
  Stays,
  Goes,       // but for secrets, and for where groups run
  IsOfCreate  // the cluster has just been formed for the file
};

// Afterwards each object of `wanted` that is there points to itself in `present`, and all others of `present` have to
// go. Throws a Mistake if the file cannot be applied to this cluster.
void merge(Object& wanted, const Object& present, Rest rest);

// Returns the objects that have to go.
std::vector<const Object*> left_over(const Object& wanted, const Object& present);

// Returns whether the node is Down both in the cluster and in the merged description.
bool stays_down(const Object& wanted, std::string_view node);

}  // namespace clusctl::file
