#pragma once
// Asks the kernel for the identity of a client on this machine.
#include <cstdint>
#include <optional>
#include <vector>

namespace clus::net {

// Returns the supplementary groups that the client of a Unix socket had when it connected.
std::vector<std::uint32_t> groups_of_client(int socket);

// Returns the user ID that owns the client's end of a TCP connection over IPv4 loopback. Returns nullopt for other
// connections, if the client has closed its socket, or if the kernel does not report the owner.
std::optional<std::uint32_t> owner_of_client(int socket);

}  // namespace clus::net
