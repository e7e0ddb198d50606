#pragma once
// Reads and writes a cluster's fault domains as XML: a Topology element with nested Site, Rack, Chassis and Node
// elements. Names are case-insensitive.
#include "tasks/fault_domains.hpp"

namespace clus::tasks {

std::string fault_domain_xml(const Handle& cluster);

// Replaces all fault domains with those in the XML, which may have up to 4,000 tags. A domain with an unchanged name
// and type keeps its ID. Nodes that the XML omits lose their parent.
void set_fault_domain_xml(const Handle& cluster, const std::string& text);

}  // namespace clus::tasks
