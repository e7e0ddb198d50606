#pragma once
// Who may change a real cluster. These rows are its own:
//
//   c/ID/..., clusters/ID, addresses/<block>/ID    by their keys
//   names/, hosts/, attempts/                      where the row names it, before the change or after it
//   faults/create/NAME                             while it has that name
//   turns/                                         a ticket that makes its changes wait
#include <vector>

#include "node/access/rights.hpp"

namespace clus::node {

// Judges both branches of a change by what the copy has. That may be behind, so this returns guards which fail if a row
// has become that of a real cluster meanwhile. Errors, each with a cause:
//
//   AccessDenied           the role is below Administrator; or the change would make a cluster real or simulated
//   IncompatibleVersions   the change is one of a released library
//   those of reading the copy
Result<std::vector<store::Guard>> check_real_clusters(Role role, const store::Txn& txn, store::Store& copy);

}  // namespace clus::node
