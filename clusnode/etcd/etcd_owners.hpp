#pragma once
// Tracks whether the caller of a setup call such as CreateCluster (its "owner") is still alive, with one etcd key per
// owner. A dead owner's key disappears when its lease expires.
#include <memory>
#include <string_view>

#include "store/etcd/members.hpp"
#include "store/owner.hpp"

namespace clus::store::etcd {

inline constexpr std::string_view kOwners = "owners/";  // prefix of the liveness keys, followed by the owner's ID

std::unique_ptr<Owners> make_owners(std::shared_ptr<Members> members);

}  // namespace clus::store::etcd
