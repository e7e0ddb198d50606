#pragma once
// Further addresses of hosts, in other networks. They hold for all connections of this process.
#include <map>
#include <string>
#include <vector>

namespace clus::net {

using Fallbacks = std::map<std::string, std::vector<std::string>>;  // numeric addresses, by host

// A new connection tries them after the host's own addresses. A connection to such a host breaks after two seconds in
// which its packets do not arrive, so that the next one can take another way.
void set_fallbacks(const Fallbacks& fallbacks);

}  // namespace clus::net
