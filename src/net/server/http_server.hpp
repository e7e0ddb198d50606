#pragma once
// A server for HTTP/1.1. Over TCP it serves nobody without a certificate; over a Unix socket it knows the user. On
// loopback it can serve anybody, and the handler then decides. Windows has only that.
//
// One thread moves the bytes of all connections, so a client that is slow or silent keeps nobody waiting. Handlers
// run on other threads and may block. Each connection has one request at a time.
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

// A client that exceeds a limit gets the HTTP status that is named here, with a text, and its connection ends.
// Without a status the connection ends at once.
struct Limits {
  // 413: the body of a request is longer.
  std::size_t request_bytes = 16u << 20;

  // 503: so many clients are connected. As many more connections may wait for their handshake; then the oldest of
  // these ends.
  std::size_t connections = 500;

  // 408: a request has not arrived so long after its first byte. A client that reads nothing of its answer for so
  // long is cut off.
  std::chrono::milliseconds arrival{30'000};

  // For the handshake of TLS.
  std::chrono::milliseconds handshake{5'000};

  // Lines that a client has not read yet.
  std::size_t unread_bytes = 64u << 20;

  // No limit: an answer in lines gets an empty one when there was no other for so long.
  std::chrono::milliseconds heartbeat{1'000};

  // No limit: until its answer begins, a request gets "102 Processing" as a heartbeat.
  bool tells_progress = false;

  // No limit: so many handlers run at once, and other requests wait for them.
  unsigned handlers = 8;

  // No limit: further lines for the head of every answer, each with its "\r\n".
  std::string headers{};
};

// Who is at the other end of a connection.
struct Peer {
  std::string origin{};  // "127.0.0.1:40312", or "user 1000" of a Unix socket
  std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();

  // Over TCP.
  CertificateFacts certificate{};

  // Over a Unix socket.
  std::optional<std::uint32_t> user{};
  std::int32_t process = 0;             // which has connected; 0: it is outside the server's namespace
  std::string program{};                // what that calls itself; empty: not known
  std::vector<std::uint32_t> groups{};  // of that process, with its own

  // Over TCP from IPv4's loopback: the user who has made the client's socket.
  std::optional<std::uint32_t> socket_owner{};
};

// The connection of a client. All functions may be called from any thread, also after the server has gone.
class Caller {
 public:
  virtual ~Caller() = default;

  virtual const Peer& peer() const noexcept = 0;
  const std::string& name() const noexcept { return peer().certificate.name; }
  std::optional<std::uint32_t> user() const noexcept { return peer().user; }

  // Ends the connection soon, without an answer to a request that is under way.
  virtual void disconnect() = 0;

  // A client has gone when it has closed the connection or died, or when its machine has been out of reach for 10
  // seconds. It may be silent for as long as it likes.
  virtual bool gone() const = 0;

  // Runs `action` once, on a thread of the handlers. When the client has gone already, it runs at once on this thread.
  virtual void when_gone(std::function<void()> action) = 0;
};

struct Request {
  std::string method;  // GET or POST
  std::string target;
  std::string body;
  std::shared_ptr<Caller> caller;
  std::string host{}, origin{}, authorization{};  // these headers; empty without
};

inline constexpr char kJson[] = "application/json";

class Connection;

// The answer to one request: either answer(), or any number of lines and then end(). The handler may keep it and
// answer later, from any thread but from one at a time. Its destruction ends an answer in lines, and answers 500 when
// there was none.
class Reply {
 public:
  explicit Reply(std::shared_ptr<Connection> connection) : connection_(std::move(connection)) {}
  ~Reply() { end(); }
  Reply(Reply&& other) noexcept = default;
  Reply& operator=(Reply&& other) noexcept = delete;

  void answer(unsigned status, std::string body, const char* type = kJson);

  // Sends a line of text, which has no line end in it. Begin with an empty one if the first may take long: heartbeats
  // follow it. Returns false when the client has gone.
  bool line(std::string_view text);

  void end();

 private:
  std::shared_ptr<Connection> connection_;  // null: the answer is complete
  bool begun_ = false;
};

class HttpServer {
 public:
  using Handler = std::function<void(Request request, Reply reply)>;

  explicit HttpServer(Handler handler, const Limits& limits = {});
  ~HttpServer();  // stops
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  // Adds a place where clients reach it, and returns its port: port 0 takes a free one. An empty host means all
  // addresses of the machine. A Unix socket is for this user alone until the caller changes its permissions, and
  // replaces one that is left of a server that died. Errors, each with a cause: InvalidParameter (TCP without
  // certificates), BadConfiguration.
  Result<std::uint16_t> listen(const Address& where);

  // The same for a port of 127.0.0.1, without TLS. Every user of the machine can connect. So one connection too many
  // ends the oldest that gets no answer in lines.
  Result<std::uint16_t> listen_on_loopback(std::uint16_t port);

  // The same for any numeric address: everybody who reaches it can connect.
  Result<std::uint16_t> listen_without_tls(const std::string& address, std::uint16_t port);

  // Returns those who are connected now, and have passed their handshake.
  std::vector<std::shared_ptr<Caller>> callers() const;

  // Ends all connections, and waits for the handlers that run.
  void stop();

 private:
  class Core;
  std::unique_ptr<Core> core_;
};

}  // namespace clus::net
