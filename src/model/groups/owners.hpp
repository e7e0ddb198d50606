#pragma once
// Where things may run: the nodes that a group prefers, and those that a resource can run on. Lists of nodes stand as
// values of the objects' keys, by number.
#include <cstdint>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

// The best first; none: the group prefers none. A repeated node keeps its first place. GroupNotFound, NodeNotFound.
Status set_preferred_owners(Context context, const std::string& cluster_id, const std::string& group_id,
                            const std::vector<std::uint32_t>& nodes);

// Appends the nodes `added` to the group's current list, or moves them to its end, and then drops the nodes `removed`.
Status change_preferred_owners(Context context, const std::string& cluster_id, const std::string& group_id,
                               const std::vector<std::uint32_t>& added, const std::vector<std::uint32_t>& removed);

// A resource runs anywhere until a node is taken from it; from then on it has a list. ResourceNotFound, here and below.
// NodeNotFound: there is no such node. ObjectAlreadyExists: it may run there already.
Status add_possible_owner(Context context, const std::string& cluster_id, const std::string& resource_id,
                          std::uint32_t node);
// NodeNotFound: it may not run there anyway. InvalidState: it does so now, or may not anywhere else.
// InvalidOperationOnQuorum: it is the quorum resource.
Status remove_possible_owner(Context context, const std::string& cluster_id, const std::string& resource_id,
                             std::uint32_t node);

}  // namespace clus::model
