#pragma once
// Serves root\cimv2 for the simulated node on which the program runs. Only the four classes of computer_classes.tsv are
// handled here; the real computer's WMI serves all others.
//
// Results combine the node's simulated values with the real computer's other properties, such as free memory. Real
// services are listed too, and their methods go to the system's WMI. Thread-safe. Errors throw a Failure.
#include "wmi/routing.hpp"

namespace clus::wmi::own_node {

// Returns whether `text` is a SELECT statement for one of the simulated Win32_* classes.
bool has_query(const std::string& text);
cim::Answer run_query(const std::string& text, cim::Unselected unselected);

// Returns whether `path` names a simulated instance or class. False for the class definition of Win32_Service, because
// the system's definition has more methods.
bool has_object(const std::string& path);
cim::Instance get_object(const cim::Instance& path);

}  // namespace clus::wmi::own_node
