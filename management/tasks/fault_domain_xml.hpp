#pragma once
// The fault domains as a Topology with nested Site, Rack, Chassis and Node elements. Case does not count in names.
#include "tasks/fault_domains.hpp"

namespace clus::tasks {

std::string fault_domain_xml(const Handle& cluster);

// A domain that stays keeps its ID, and a node that is not named goes to the top. It takes at most 4,000 tags.
void set_fault_domain_xml(const Handle& cluster, const std::string& text);

}  // namespace clus::tasks
