#pragma once
// The subjects that are objects of the C API.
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
