#pragma once
// The store that daemons serve, see service.hpp. Every function asks one of them, change_count() too.
//
// Errors beside those of every store, each with a cause:
//   AccessDenied       the daemon refuses the certificate, or the socket this user
//   MutualAuthFailed   the daemon is of another site, or has another name
//   BadConfiguration   the certificate cannot be read, or the network module is missing
#include <string>
#include <vector>

#include "net/address.hpp"
#include "store/open.hpp"

namespace clus::store {

// The file has the certificate, its key and the authorities; a Unix socket needs none. Connects when it is first used.
Opened open_remote(std::vector<net::Address> daemons, std::string certificate_file);

}  // namespace clus::store
