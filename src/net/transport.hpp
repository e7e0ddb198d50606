#pragma once
// The byte stream of one connection: a plain socket, or TLS. Only sources under src/net include this file. Programs
// that need no TLS do not link OpenSSL.
#include <utility>  // Asio 1.74 needs this header but does not include it

#include <boost/asio/buffer.hpp>
#include <boost/asio/generic/stream_protocol.hpp>
#include <functional>
#include <memory>
#include <string>

#include "base/error.hpp"
#include "net/address.hpp"
#include "net/certificate_facts.hpp"

namespace clus::net {

using Socket = boost::asio::generic::stream_protocol::socket;  // a TCP or Unix socket
using boost::system::error_code;

// An asynchronous byte stream over a plain socket, and the base class for TLS. At most one handshake, or one read and
// one write, may be pending. Each operation calls `done` once, from the socket's io_context and never inline. close()
// completes pending operations with an error.
class Transport {
 public:
  using Done = std::function<void(error_code, std::size_t)>;

  explicit Transport(Socket socket) : socket_(std::move(socket)) {}
  virtual ~Transport() = default;
  Transport(const Transport&) = delete;
  Transport& operator=(const Transport&) = delete;

  // Performs the TLS handshake, if any, after which the connection is ready for reading and writing.
  virtual void shake_hands(Done done);

  // Read or write at least one byte, and pass the number of bytes to `done`.
  virtual void read_some(boost::asio::mutable_buffer bytes, Done done);
  virtual void write_some(boost::asio::const_buffer bytes, Done done);

  // Maps an I/O failure to an Error, and records an error message if more is known. `where` is the peer's address.
  virtual Error explain(error_code failure, const std::string& where) const;

  // Returns the certificate that the peer presented in the handshake; empty without TLS.
  virtual CertificateFacts peer_certificate() const { return {}; }

  // Shuts down the sending direction of the socket. The peer can still send.
  void finish_writing() noexcept;
  void close() noexcept;
  int descriptor() noexcept { return static_cast<int>(socket_.native_handle()); }

 protected:
  Socket socket_;
};

class Tls {
 public:
  virtual ~Tls() = default;

  // Wraps a socket in the client side of TLS. The server's certificate must match `host`.
  virtual std::unique_ptr<Transport> to_server(Socket socket, const std::string& host) const = 0;
  virtual std::unique_ptr<Transport> to_client(Socket socket) const = 0;
};

}  // namespace clus::net
