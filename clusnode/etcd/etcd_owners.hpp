#pragma once
// Owners as keys on leases. One who dies lets go after the time of the lease.
#include <memory>
#include <string_view>

#include "store/etcd/members.hpp"
#include "store/owner.hpp"

namespace clus::store::etcd {

inline constexpr std::string_view kOwners = "owners/";  // the id follows

std::unique_ptr<Owners> make_owners(std::shared_ptr<Members> members);

}  // namespace clus::store::etcd
