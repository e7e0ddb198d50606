#pragma once
// Renews and releases the DHCP lease of a simulated IP address resource. Has no effect in a real cluster, or before an
// address was leased.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Renews a simulated DHCP lease by resetting its start and expiry times. Fails with InvalidFunction if the resource is
// not an IP address, and with InvalidState unless its EnableDhcp is set.
Status renew_lease(Context context, const std::string& cluster_id, const std::string& id);

// Frees a DHCP address if its resource is offline, and otherwise does nothing. Fails as renew_lease() does.
Status release_lease(Context context, const std::string& cluster_id, const std::string& id);

}  // namespace clus::model
