#pragma once
// The quorum resource as callers see and choose it: state/witness.hpp says what it is.
#include <optional>
#include <string>

#include "model/state/nodes/witness.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

struct QuorumChoice {
  std::string resource;                // its name; empty: the nodes alone decide
  std::string path;                    // on a disk, with its drive or volume; empty for other witnesses
  std::uint32_t type = quorum_type::kNodeMajority;
};
Result<QuorumChoice> quorum_choice(Context context, const std::string& cluster_id);

// The resource votes from now on, from the core group, which it moves to; with kNodeMajority it does not any more. No folder in
// the path: the one there was, else the default. Only a disk has a path. ResourceNotFound; ResourceNotOnline; NotQuorumCapable:
// its type cannot be one; DependencyNotAllowed: it needs others; PathNotFound: the path is on another drive or volume;
// InvalidParameter: kNodeMajority with a resource that is no witness.
Status choose_quorum(Context context, const std::string& cluster_id, const std::string& resource_id,
                     const std::optional<std::string>& path, std::uint32_t type);

}  // namespace clus::model
