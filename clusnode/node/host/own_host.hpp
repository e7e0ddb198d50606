#pragma once
#include <string>

namespace clus::node {

// Returns whether the host has an address of this machine other than loopback, which every machine gives its own name.
bool is_own_host(const std::string& host);

}  // namespace clus::node
