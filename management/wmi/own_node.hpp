#pragma once
// root\cimv2 of the node on which the program runs. Its classes are the host's, but for those that the engine has.
//
// These have the node's facts. The host supplies the members that are not simulated, such as the free memory, and its
// own services. Its instances are copied, so one query can select from both. Their methods stay with the system.
// Any thread may call these functions. They throw a Failure.
#include "wmi/routing.hpp"

namespace clus::wmi::own_node {

// Returns whether a statement selects from one of those classes.
bool has_query(const std::string& text);
cim::Answer run_query(const std::string& text, cim::Unselected unselected);

// Returns whether a path names a simulated object. The class Win32_Service is the host's, because it has more methods.
bool has_object(const std::string& path);
cim::Instance get_object(const cim::Instance& path);

}  // namespace clus::wmi::own_node
