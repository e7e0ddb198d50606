#pragma once
// Sites, racks and chassis are keys below FaultDomains in the cluster registry. Each node is a fault domain, too.
//
// tasks/fault_domains.hpp has the rules of the tree. This part copies it into Subjects, which hold no handle, and
// translates the methods of MSCluster_FaultDomain.
#include "cim/provider/subject.hpp"

namespace clus::cim {

Subjects fault_domains(Connection& connection);

}  // namespace clus::cim
