#pragma once
// How the bytes of one connection travel: over a socket as they are, or inside TLS. Only sources below src/net include
// this. Whoever needs no TLS does not link OpenSSL.
#include <utility>  // Asio 1.74 forgets it

#include <boost/asio/buffer.hpp>
#include <boost/asio/generic/stream_protocol.hpp>
#include <functional>
#include <memory>
#include <string>

#include "base/error.hpp"
#include "net/address.hpp"
#include "net/certificate_facts.hpp"

namespace clus::net {

using Socket = boost::asio::generic::stream_protocol::socket;  // TCP or Unix
using boost::system::error_code;

// At most one handshake, or one read and one write, is under way. Each calls `done` once, from the socket's
// io_context and never from within the function. close() ends them with an error.
class Transport {
 public:
  using Done = std::function<void(error_code, std::size_t)>;

  explicit Transport(Socket socket) : socket_(std::move(socket)) {}
  virtual ~Transport() = default;
  Transport(const Transport&) = delete;
  Transport& operator=(const Transport&) = delete;

  // Makes the connection ready for reading and writing.
  virtual void shake_hands(Done done);

  // Some bytes, at least one.
  virtual void read_some(boost::asio::mutable_buffer bytes, Done done);
  virtual void write_some(boost::asio::const_buffer bytes, Done done);

  // Names the error that a call ends with after `failure`, and keeps its cause. `where` is the other side.
  virtual Error explain(error_code failure, const std::string& where) const;

  // The certificate that the other side has shown in the handshake.
  virtual CertificateFacts peer_certificate() const { return {}; }

  // Tells the other side that nothing more comes. It may still send.
  void finish_writing() noexcept;
  void close() noexcept;
  int descriptor() noexcept { return static_cast<int>(socket_.native_handle()); }

 protected:
  Socket socket_;
};

class Tls {
 public:
  virtual ~Tls() = default;

  // `host` is what the certificate of the server has to be for.
  virtual std::unique_ptr<Transport> to_server(Socket socket, const std::string& host) const = 0;
  virtual std::unique_ptr<Transport> to_client(Socket socket) const = 0;
};

}  // namespace clus::net
