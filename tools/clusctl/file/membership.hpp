#pragma once
// Handles the cluster file keys that record why a node is down and who has a vote. With them, a cluster created from an
// export reacts to failures like the original.
#include "description.hpp"

namespace clusctl::file {

// Reads the votes, failure counts and reasons why nodes are down into `cluster`. Requires our library's test interface.
void survey_membership(Object& cluster);

// Throws a Mistake for contradictory keys, such as "quarantined" on a node that is not Down.
void check_membership(const Object& cluster);

// Copies the existing cluster's votes and node conditions into `wanted`, where the file omits them or cannot change
// them.
void merge_membership(Object& wanted, const Object& present);

// The points at which `apply` calls set_membership(). An injected fault may be all that keeps a started node down, so
// its service is stopped before faults are suspended, and started only after they are injected.
enum class MembershipStep { BeforeLifting, BeforeFaults, AfterFaults };
void set_membership(const Object& wanted, MembershipStep step);

// Warns if the file sets "forced" although the cluster has quorum without it.
void advise_of_needless_force(const Object& wanted);

}  // namespace clusctl::file
