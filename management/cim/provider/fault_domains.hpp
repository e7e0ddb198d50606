#pragma once
// Serves MSCluster_FaultDomain: the sites, racks and chassis below FaultDomains in the cluster registry, and the nodes.
//
// The rules of the fault domain tree are in tasks/fault_domains.hpp. This file only converts the tree to WMI instances,
// and translates the class's methods.
#include "cim/provider/subject.hpp"

namespace clus::cim {

Subjects fault_domains(Connection& connection);

}  // namespace clus::cim
