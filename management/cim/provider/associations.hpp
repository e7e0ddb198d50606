#pragma once
// Finds the instances that WMI associations link. An association has two keys, and the parameter `end` says which one
// refers to the starting instance: 0 for GroupComponent or Antecedent, and 1 for the other key.
//
// The cluster stores no associations, so each is derived, mostly from an enumeration or an owner. That may work in only
// one direction; the reverse direction then tests every candidate. Results borrow the Connection of `start`.
#include "cim/provider/subject.hpp"

namespace clus::cim {

// Returns the instances that `association` links to `start`, as in ASSOCIATORS OF.
Subjects follow(Subject& start, const Class& association, std::size_t end);

// Returns the instances of `association` itself that refer to `start`, as in REFERENCES OF.
Subjects links_at(Subject& start, const ClassPtr& association, std::size_t end);
Subjects all_links(Connection& connection, const ClassPtr& association);

}  // namespace clus::cim
