#pragma once
// Where an HTTP server is.
#include <cstdint>
#include <memory>
#include <string>

namespace clus::net {

class Tls;  // certificates, ready for use: net/tls/identity.hpp makes it

// A port of a host, or a Unix socket.
struct Address {
  std::string host = {};  // a name or a numeric address
  std::uint16_t port = 0;
  std::shared_ptr<const Tls> tls = {};  // null: the bytes travel as they are
  std::string socket = {};              // the path of a Unix socket, which replaces all of the above
  std::string certified_as = {};        // the name that the server's certificate has to be for; empty: the host
  bool operator==(const Address&) const = default;
};

// "n1:3343", "[::1]:3343" or the path of the socket.
inline std::string text_of(const Address& address) {
  if (!address.socket.empty()) return address.socket;
  const bool v6 = address.host.find(':') != std::string::npos;
  return (v6 ? "[" + address.host + "]" : address.host) + ":" + std::to_string(address.port);
}

}  // namespace clus::net
