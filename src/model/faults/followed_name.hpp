#pragma once
// Tracks which cluster a test fixture uses when the test names none, and the program under test creates the cluster.
//
// The tracked name starts as the fixture's default. While no cluster exists, each CreateCluster call replaces it with
// the requested name, and inherits the injected faults stored under the previous name. An existing cluster with the
// default name always takes precedence.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// Returns the cluster name that a test fixture is tracking, or an empty string if there is no such fixture.
Result<std::string> followed_name(Context context);

// Returns the name of the cluster that a test fixture should use now. The first call starts tracking `default_name`.
Result<std::string> follow_cluster(Context context, const std::string& default_name);

// If a test fixture is waiting for the first cluster, points the fixture and its injected faults at `name`.
// CreateCluster calls this before it triggers any fault. Does nothing if the tracked name cannot be read.
Status follow_creation(Context context, const std::string& name);

}  // namespace clus::model
