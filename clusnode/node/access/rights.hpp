#pragma once
// The roles of the daemon's clients, and what each may write. Every client may read everything.
#include "store/store.hpp"

namespace clus::node {

// A client's access level. Each role includes the rights of the preceding roles.
enum class Role {
  Reader,         // has a read-only certificate
  LocalUser,      // a user of this machine, on the Unix socket or with the local certificate
  Administrator,  // a privileged local user, another machine, or a read-write certificate
};

// Checks that the role may write; fails with AccessDenied for a Reader. The overload with `txn` also rejects, for every
// role, writes to keys that are reserved for the daemons.
Status check_may_change(Role role);
Status check_may_change(Role role, const store::Txn& txn);

}  // namespace clus::node
