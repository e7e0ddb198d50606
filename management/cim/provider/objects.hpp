#pragma once
// The subjects that are objects of the C API.
//
// They are the cluster, and its nodes, groups, resources, types, networks, interfaces, group sets and affinity rules.
// Each opens its handle at the first use, by its ID if the list gave one, so that a rename during a query does not lose
// it. Results borrow the Connection; see subject.hpp.
#include "cim/provider/subject.hpp"

namespace clus::cim {

// Returns nothing for any other class.
std::optional<CLUSTER_CONTROL_OBJECT> kind_of(const Class& type);

// Neither looks whether the objects exist. Empty names are left out.
SubjectPtr object_named(Connection& connection, CLUSTER_CONTROL_OBJECT kind, const std::string& name);
Subjects objects_named(Connection& connection, CLUSTER_CONTROL_OBJECT kind, const Texts& names);

Subjects all_objects(Connection& connection, CLUSTER_CONTROL_OBJECT kind);

// Returns the quorum resource, if there is one.
Subjects witness_of(Connection& connection);

}  // namespace clus::cim
