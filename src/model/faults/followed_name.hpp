#pragma once
// Lets a test fixture find the cluster that the program under test creates, without knowing its name in advance.
//
// The tracked name starts as the fixture's default. While no cluster exists, each CreateCluster call replaces it with
// the requested name, and inherits the injected faults stored under the previous name. An existing cluster with the
// default name always takes precedence.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Returns the name of the cluster that a test fixture uses or expects, or an empty string if no fixture has set one.
Result<std::string> followed_name(Context context);

// Returns the name of the cluster that a test fixture should use: normally `default_name`, or the name under which the
// program under test has created its cluster.
Result<std::string> follow_cluster(Context context, const std::string& default_name);

// Tells a test fixture that the first cluster is being created as `name`, and moves the faults that were injected in
// advance to that name. CreateCluster calls this before it triggers any fault. Does nothing if no fixture is waiting.
Status follow_creation(Context context, const std::string& name);

}  // namespace clus::model
