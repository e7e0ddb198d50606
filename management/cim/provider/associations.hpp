#pragma once
// Follows associations. An end is the index of its key: 0 for GroupComponent and Antecedent.
//
// The cluster stores no associations. Each is derived from an enumeration or an owner, in at least one direction. The
// other direction may have to ask every instance at the far end. Results borrow the Connection of their start; see
// subject.hpp.
#include "cim/provider/subject.hpp"

namespace clus::cim {

// Returns the instances at the other end.
Subjects follow(Subject& start, const Class& association, std::size_t end);

// These return instances of the association itself.
Subjects links_at(Subject& start, const ClassPtr& association, std::size_t end);
Subjects all_links(Connection& connection, const ClassPtr& association);

}  // namespace clus::cim
