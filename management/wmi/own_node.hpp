#pragma once
// Serves root\cimv2 for the simulated node on which the program runs. Only the four classes of computer_classes.tsv are
// handled here; the host's WMI serves all others.
//
// Results merge the node's simulated values with the host's other properties, such as free memory, and with the host's
// services. The host's instances are copied, so one query can select from both, but their methods still go to the host.
// Any thread may call these functions. They throw a Failure.
#include "wmi/routing.hpp"

namespace clus::wmi::own_node {

// Returns whether `text` is a SELECT statement for one of the simulated Win32_* classes.
bool has_query(const std::string& text);
cim::Answer run_query(const std::string& text, cim::Unselected unselected);

// Returns whether `path` names a simulated instance or class. The class definition of Win32_Service is left to the
// host, whose version has more methods.
bool has_object(const std::string& path);
cim::Instance get_object(const cim::Instance& path);

}  // namespace clus::wmi::own_node
