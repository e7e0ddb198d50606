#pragma once
// A pool of keep-alive connections for recurring requests that are safe to send twice. A TLS handshake costs both sides
// far more than a request. Thread-safe.
#include <mutex>
#include <vector>

#include "net/http_connection.hpp"

namespace clus::net {

class KeptConnections {
 public:
  // Creates a pool whose connections are reused only up to the age `oldest`, since a host name may later resolve to
  // another address. Each request closes the expired connections.
  explicit KeptConnections(Clock::duration oldest = std::chrono::minutes(1)) : oldest_(oldest) {}

  // Sends a POST request over a pooled or new connection, and waits for the response. If a pooled connection fails
  // other than by a timeout, sends the request again over a new connection.
  Result<Answer> ask(const Address& address, std::string_view target, const std::string& body, Deadline deadline);

 private:
  struct Line {
    std::unique_ptr<HttpConnection> connection;
    Clock::time_point made = Clock::now();
  };

  Line take(const Address& address);

  const Clock::duration oldest_;
  std::mutex mutex_;
  std::vector<Line> idle_;
};

}  // namespace clus::net
