#pragma once
// Lets an ID stand for a name where the library or a cluster's description knows only names: for all nodes, and for
// lists of groups. A name wins over an ID. No quorum is needed.
#include <string>

#include "command.hpp"

namespace clusctl {

// Returns the name of the node with this ID, or else the word itself.
std::string node_name_for(const std::string& cluster, const std::string& word);

// Returns the call with names in place of those IDs.
Call with_names_for_ids(Call call);

}  // namespace clusctl
