#pragma once
// Alternative IP addresses for reaching a host over other networks if its usual address fails. They apply to every
// HttpConnection of this process.
#include <map>
#include <string>
#include <vector>

namespace clus::net {

using Fallbacks = std::map<std::string, std::vector<std::string>>;  // numeric IP addresses, by host name

// Replaces the fallback addresses, which new connections try after a host's own addresses. On Linux, a connection to a
// host with fallbacks breaks after two seconds without acknowledgment, so that a reconnect can use another network.
void set_fallbacks(const Fallbacks& fallbacks);

}  // namespace clus::net
