#pragma once
// What the kernel knows of a client on this machine.
#include <cstdint>
#include <optional>
#include <vector>

namespace clus::net {

// Returns the supplementary groups that the client of a Unix socket had when it connected.
std::vector<std::uint32_t> groups_of_client(int socket);

// Returns the user who has made the other end of a TCP connection over IPv4's loopback. Nothing: it comes from elsewhere,
// the client has closed it, or the kernel does not tell.
std::optional<std::uint32_t> owner_of_client(int socket);

}  // namespace clus::net
