#pragma once
// A Store that sends every call, even change_count(), to a clusnode daemon; see service.hpp.
//
// In addition to the errors of every Store, calls can fail with others, each with an explanation. The usual ones:
//   AccessDenied       the daemon rejects the certificate, or this user may not use the socket
//   MutualAuthFailed   the daemon belongs to another site, or has another name
//   BadConfiguration   the certificate cannot be read, or the network module is missing
#include <string>
#include <vector>

#include "net/address.hpp"
#include "store/open.hpp"

namespace clus::store {

// Opens the store that the given daemons serve, and connects on first use. `certificate_file` has the client
// certificate, its key and the authorities. A Unix socket needs no certificate.
Opened open_remote(std::vector<net::Address> daemons, std::string certificate_file);

}  // namespace clus::store
