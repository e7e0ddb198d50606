#pragma once
// Restricts who may write the rows of a real cluster, which runs real resources on machines. These rows belong to it:
//
//   c/ID/..., clusters/ID, addresses/<block>/ID    if the key has the cluster's ID
//   names/, hosts/, attempts/                      if the old or new value has the cluster's ID
//   faults/create/NAME                             while the cluster has that name
//   turns/                                         if the ticket would delay the cluster's writes
#include <vector>

#include "node/access/rights.hpp"

namespace clus::node {

// Checks whether the caller may write the rows in both branches of `txn`, based on the local replica `copy`. The
// replica may lag, so returns guards that fail if a row has since become part of a real cluster. Errors:
//
//   AccessDenied           the role is below Administrator, or a cluster would switch between real and simulated
//   IncompatibleVersions   the caller's library is too old for the cluster
//   any error from reading the replica
Result<std::vector<store::Guard>> check_real_clusters(Role role, const store::Txn& txn, store::Store& copy);

}  // namespace clus::node
