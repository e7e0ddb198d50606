#pragma once
// The row in which a daemon publishes the interfaces of its machine.
#include <string>

#include "store/store.hpp"

namespace clus::node {

// Writes the row if the interfaces have changed. A site without a runner has no use for it, so nothing is read from the
// kernel or written there. Throws.
void publish_interfaces(const std::string& machine, store::Store& copy, store::Store& origin);

}  // namespace clus::node
