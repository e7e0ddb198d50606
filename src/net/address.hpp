#pragma once
// The address of an HTTP server.
#include <cstdint>
#include <memory>
#include <string>

namespace clus::net {

class Tls;  // a TLS context with loaded certificates; see net/tls/identity.hpp

// A TCP host and port, or the path of a Unix socket.
struct Address {
  std::string host = {};  // a host name or a numeric IP address
  std::uint16_t port = 0;
  std::shared_ptr<const Tls> tls = {};  // null for an unencrypted connection
  std::string socket = {};              // path of a Unix socket, used instead of host and port
  std::string certified_as = {};        // name that the server's certificate must match; empty to use `host`
  bool operator==(const Address&) const = default;
};

// Formats an address for messages: "n1:3343", "[::1]:3343" or the path of the Unix socket.
inline std::string text_of(const Address& address) {
  if (!address.socket.empty()) return address.socket;
  const bool v6 = address.host.find(':') != std::string::npos;
  return (v6 ? "[" + address.host + "]" : address.host) + ":" + std::to_string(address.port);
}

}  // namespace clus::net
