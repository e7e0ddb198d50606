#pragma once
// Follows WMI associations. The parameter `end` says which key of the association refers to the start: 0 for
// GroupComponent or Antecedent, and 1 for the other key.
//
// The cluster stores no associations. Each is derived from an enumeration or an owner, in at least one direction. The
// reverse direction may have to test every instance at the far end. Results borrow the start's Connection.
#include "cim/provider/subject.hpp"

namespace clus::cim {

// Returns the instances that `association` links to `start`, as in ASSOCIATORS OF.
Subjects follow(Subject& start, const Class& association, std::size_t end);

// Returns the instances of `association` itself that refer to `start`, as in REFERENCES OF.
Subjects links_at(Subject& start, const ClassPtr& association, std::size_t end);
Subjects all_links(Connection& connection, const ClassPtr& association);

}  // namespace clus::cim
