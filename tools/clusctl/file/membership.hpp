#pragma once
// The keys that tell why a node is down, and who has the votes. They make a copy react as its original does.
#include "description.hpp"

namespace clusctl::file {

// Adds them to a survey. Needs the test interface.
void survey_membership(Object& cluster);

// Refuses keys that contradict each other.
void check_membership(const Object& cluster);

// Gives `wanted` what the cluster has, where the file is silent or cannot change it.
void merge_membership(Object& wanted, const Object& present);

// A started node may need a fault to stay down. So it is stopped before faults are lifted, and only started after they
// are stored.
enum class MembershipStep { BeforeLifting, BeforeFaults, AfterFaults };
void set_membership(const Object& wanted, MembershipStep step);

// Warns if the file forces a quorum that has ended at once.
void advise_of_needless_force(const Object& wanted);

}  // namespace clusctl::file
