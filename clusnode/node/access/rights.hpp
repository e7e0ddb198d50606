#pragma once
// The roles of the daemon's clients, and what each may write. Every client may read everything.
#include "store/store.hpp"

namespace clus::node {

// A client's access level. Each role includes the rights of the preceding roles.
enum class Role {
  Reader,         // has a read-only certificate
  LocalUser,      // a user of this machine, on the Unix socket or with the local certificate
  Administrator,  // a local user in Managers, another machine, or a read-write certificate
};

// Fails with AccessDenied for a Reader. The overload with `txn` also denies every role a put or deletion of the
// daemons' own keys, in either branch.
Status check_may_change(Role role);
Status check_may_change(Role role, const store::Txn& txn);

}  // namespace clus::node
