#pragma once
// The runner's first process. It does nothing but begin a new shift, in a child, whenever one has ended.
#include "node/host/files.hpp"

namespace clus::node {

// Returns when it is told to end and the last shift has, or when root's file has gone. Throws.
void run_runner(const Files& files);

}  // namespace clus::node
