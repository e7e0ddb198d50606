#pragma once
// The name of the cluster that a fixture follows, when its test has chosen none and the program creates the cluster.
//
// It begins as the fixture's default name. While there is no cluster, each creation replaces it with its own name, and
// takes over the faults that wait under the earlier one. A cluster of the default name always comes first.
#include <string>

#include "model/transaction.hpp"

namespace clus::model {

// Returns the stored name. Empty: no fixture follows.
Result<std::string> followed_name(Context context);

// Begins to follow, if necessary, and returns the name that the fixture is to use now.
Result<std::string> follow_cluster(Context context, const std::string& default_name);

// Comes before a creation triggers any fault. A store that cannot be read has no follower.
Status follow_creation(Context context, const std::string& name);

}  // namespace clus::model
