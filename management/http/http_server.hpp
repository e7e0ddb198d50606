#pragma once
// An HTTP/1.1 server. listen() requires a client certificate over TCP, and identifies the user over a Unix socket. The
// server can also listen without TLS, and then the handler must authorize requests. Windows supports only that mode.
//
// One I/O thread serves all connections without blocking, so a slow or silent client delays nobody. Handlers run on
// other threads and may block. Each connection has one request at a time.
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "net/address.hpp"
#include "net/certificate_facts.hpp"

namespace clus::net {

// The limits and settings of an HttpServer. A client that exceeds a limit is disconnected, in some cases after an HTTP
// error response.
struct Limits {
  // Maximum size of a request body (status 413).
  std::size_t request_bytes = 16u << 20;

  // Maximum number of connected clients; further clients get status 503, or on TCP without TLS may displace the oldest.
  // Separately limits the connections that are in their TLS handshake, of which the oldest is then closed.
  std::size_t connections = 500;

  // Time allowed for a request to arrive after its first byte (status 408). A client that reads nothing of a response
  // for this long is disconnected.
  std::chrono::milliseconds arrival{30'000};

  // Time allowed for the TLS handshake.
  std::chrono::milliseconds handshake{5'000};

  // Maximum size of the streamed response lines that are queued for a slow client.
  std::size_t unread_bytes = 64u << 20;

  // Heartbeat interval: a streamed response gets an empty line after being idle for this long.
  std::chrono::milliseconds heartbeat{1'000};

  // Whether to send "102 Processing" as a heartbeat until a response begins.
  bool tells_progress = false;

  // Number of handler threads. Further requests wait for a free thread.
  unsigned handlers = 8;

  // Extra header lines for every response, each ending with CRLF.
  std::string headers{};
};

// The identity of the client at the other end of a connection.
struct Peer {
  std::string origin{};  // for logs: "127.0.0.1:40312", or "user 1000" on a Unix socket
  std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();

  // The client's certificate, on a TLS connection.
  CertificateFacts certificate{};

  // The client's user ID, on a Unix socket. The next three members are also set only for Unix sockets.
  std::optional<std::uint32_t> user{};
  std::int32_t process = 0;             // the client's PID; 0 if outside the server's PID namespace
  std::string program{};                // process name from /proc/PID/comm; empty if unknown
  std::vector<std::uint32_t> groups{};  // the client's supplementary and primary group IDs

  // The user ID that owns the client's socket, on a TLS connection over IPv4 loopback.
  std::optional<std::uint32_t> socket_owner{};
};

// A client's connection, as request handlers see it. Any thread may call the methods, even after the server is
// destroyed.
class Caller {
 public:
  virtual ~Caller() = default;

  virtual const Peer& peer() const noexcept = 0;
  const std::string& name() const noexcept { return peer().certificate.name; }
  std::optional<std::uint32_t> user() const noexcept { return peer().user; }

  // Closes the connection asynchronously. A request in progress gets no response.
  virtual void disconnect() = 0;

  // Returns whether the connection has ended, for example because the client closed it or died, or the machine of a TLS
  // client was unreachable for 10 seconds. An idle client never times out.
  virtual bool gone() const = 0;

  // Runs `action` once on a handler thread when the connection ends. If it has already ended, runs `action` immediately
  // on the calling thread.
  virtual void when_gone(std::function<void()> action) = 0;
};

struct Request {
  std::string method;  // "GET" or "POST"
  std::string target;
  std::string body;
  std::shared_ptr<Caller> caller;
  std::string host{}, origin{}, authorization{};  // values of these HTTP headers; empty if absent
};

inline constexpr char kJson[] = "application/json";

class Connection;

// Sends the response to one request: either with answer(), or streamed with line() and end(). The handler may keep the
// Reply and respond later from any thread, one thread at a time. The destructor ends a streamed response, or sends
// status 500 if nothing was sent.
class Reply {
 public:
  explicit Reply(std::shared_ptr<Connection> connection) : connection_(std::move(connection)) {}
  ~Reply() { end(); }
  Reply(Reply&& other) noexcept = default;
  Reply& operator=(Reply&& other) noexcept = delete;

  void answer(unsigned status, std::string body, const char* type = kJson);

  // Sends one line of a streamed response. `text` must not contain a line break. If the first line may take long, send
  // an empty line first to start the heartbeats. Returns false if the client is gone.
  bool line(std::string_view text);

  void end();

 private:
  std::shared_ptr<Connection> connection_;  // null once the response is complete
  bool begun_ = false;
};

class HttpServer {
 public:
  using Handler = std::function<void(Request request, Reply reply)>;

  explicit HttpServer(Handler handler, const Limits& limits = {});
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  // Starts listening on a TCP port with TLS, or on a Unix socket, and returns the port. Port 0 picks a free port, and
  // an empty host means all local addresses. A Unix socket replaces a stale socket file, and only this user can connect
  // until the caller changes the permissions. Fails with InvalidParameter (TCP without certificates) or
  // BadConfiguration.
  Result<std::uint16_t> listen(const Address& where);

  // Starts listening on 127.0.0.1 without TLS, and returns the port. Every local user can connect, so at the connection
  // limit the server closes the oldest connection that is not streaming a response.
  Result<std::uint16_t> listen_on_loopback(std::uint16_t port);

  // Starts listening on a numeric IP address without TLS, and returns the port. Anyone who can reach the address can
  // connect.
  Result<std::uint16_t> listen_without_tls(const std::string& address, std::uint16_t port);

  // Returns the connected clients that have completed their handshake.
  std::vector<std::shared_ptr<Caller>> callers() const;

  // Closes all connections, and waits for the running handlers.
  void stop();

 private:
  class Core;
  std::unique_ptr<Core> core_;
};

}  // namespace clus::net
