#pragma once
// Each tell_*() function emits one category of notification events for a transaction. translate() calls them in the
// order of delivery. MS-CMRP 3.1.4.2.138 specifies the content of each event.
#include "notify/derived_values.hpp"
#include "notify/transition.hpp"

namespace clus::notify {

// Emits an event for each object that the transaction has created.
void tell_added(Transition& transition);
// Emits events for resources that joined or left a group, and for groups that joined or left a group set.
void tell_members(Transition& transition);
void tell_deleted(Transition& transition);

// Emits events for the properties that the transaction has written. An object's event also carries its changed computed
// properties, which are then removed from `derived` so as not to be reported twice.
void tell_set_properties(Transition& transition, DerivedChanges& derived);
void tell_derived_properties(Transition& transition, const DerivedChanges& derived);

// Emits an event for each list of preferred or possible owners that the transaction has changed.
void tell_owner_lists(Transition& transition);
// If a node was added or evicted, emits POSSIBLE_OWNERS for each resource and resource type that may run on any node.
void tell_owners_of_all(Transition& transition);
void tell_dependencies(Transition& transition);

// Emits events for changed states and owners, and for changes of Cluster Shared Volumes and resource DLLs.
void tell_states(Transition& transition);
void tell_membership_and_quorum(Transition& transition);

}  // namespace clus::notify
