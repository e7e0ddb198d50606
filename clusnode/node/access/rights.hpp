#pragma once
// What a caller may change. Every caller may read everything.
#include "store/store.hpp"

namespace clus::node {

// Each may do what those before it may.
enum class Role {
  Reader,         // a read-only certificate
  LocalUser,      // a user of this machine, over the socket or with the local certificate
  Administrator,  // one of the Managers, a machine of the site, or a certificate with the right to change
};

// Both return AccessDenied with a cause. Nobody may put or delete a key of the daemons, in either branch.
Status check_may_change(Role role);
Status check_may_change(Role role, const store::Txn& txn);

}  // namespace clus::node
