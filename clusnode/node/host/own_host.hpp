#pragma once
#include <string>

namespace clus::node {

// Returns whether `host` resolves to an address of this machine. Loopback does not count, because any machine may map
// its own name to that.
bool is_own_host(const std::string& host);

}  // namespace clus::node
