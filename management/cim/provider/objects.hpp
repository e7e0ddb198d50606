#pragma once
// Supplies the WMI instances that are objects of the cluster API: the cluster, and its nodes, groups, resources,
// resource types, networks, interfaces, group sets and affinity rules.
//
// Each instance opens its handle at first use, by ID where possible, so that a rename during a query does not lose the
// object. The results (see subject.hpp) are valid only while their Connection exists.
#include "cim/provider/subject.hpp"

namespace clus::cim {

// Returns the kind of cluster object that a WMI class represents, or nullopt if the API has no handles for the class.
std::optional<CLUSTER_CONTROL_OBJECT> kind_of(const Class& type);

// These return WMI instances for the named cluster objects, without checking that the objects exist. objects_named()
// skips empty names.
SubjectPtr object_named(Connection& connection, CLUSTER_CONTROL_OBJECT kind, const std::string& name);
Subjects objects_named(Connection& connection, CLUSTER_CONTROL_OBJECT kind, const Texts& names);

Subjects all_objects(Connection& connection, CLUSTER_CONTROL_OBJECT kind);

// Returns a list that holds the quorum resource, or an empty list if the cluster has none.
Subjects witness_of(Connection& connection);

}  // namespace clus::cim
