#pragma once
// Who may do what with a cluster: its property "Security Descriptor", and what gives names to the SIDs in there.
#include <functional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct Security {
  std::string descriptor;              // empty: nobody has set one
  std::vector<std::string> accounts;   // of the domain that were given an entry by name
  std::string domain;                  // of the cluster; a change is ignored
};

Result<Security> read_security(Context context, const std::string& cluster_id);

// Returns what `change` says, or why its result could not be stored. It may be called more than once.
Status change_security(Context context, const std::string& cluster_id, const std::function<Status(Security&)>& change);

}  // namespace clus::model
