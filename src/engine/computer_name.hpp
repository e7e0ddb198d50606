#pragma once
#include <string>

namespace clus::engine {

// First label of the name of this computer, UTF-8. In the host of a resource DLL, CLUSAPI_COMPUTER_NAME names its node.
std::string computer_name();
bool has_chosen_computer_name();  // by that variable

// Whether a name means this computer wherever it is used: its own name, with or without a domain, localhost, or a loopback address.
// The system tells its name; nothing is looked up.
bool is_this_computer(const std::string& name);

// The name by which this computer becomes a node when a program calls it localhost or by a loopback address. Any other name stays.
std::string node_name(const std::string& name);

}  // namespace clus::engine
