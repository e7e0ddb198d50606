#pragma once
// Sites, racks and chassis are keys below FaultDomains in the cluster registry. Each node is a fault domain, too.
#include "cim/provider/subject.hpp"

namespace clus::cim {

Subjects fault_domains(Connection& connection);

}  // namespace clus::cim
