#pragma once
// Implements Owners, which tracks whether the caller of a setup call is still alive, with one leased etcd key per
// owner. A dead owner's key disappears when its lease expires.
#include <memory>
#include <string_view>

#include "store/etcd/members.hpp"
#include "store/owner.hpp"

namespace clus::store::etcd {

inline constexpr std::string_view kOwners = "owners/";  // key prefix, followed by the owner ID

std::unique_ptr<Owners> make_owners(std::shared_ptr<Members> members);

}  // namespace clus::store::etcd
