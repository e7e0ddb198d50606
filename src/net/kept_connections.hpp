#pragma once
// A pool of keep-alive connections for recurring requests that are safe to send twice. A TLS handshake costs both sides
// far more than a request. Thread-safe.
#include <mutex>
#include <vector>

#include "net/http_connection.hpp"

namespace clus::net {

class KeptConnections {
 public:
  // `oldest` is the maximum age of a connection, since its host name may later resolve to another address. Older
  // connections are closed at the next request to any address.
  explicit KeptConnections(Clock::duration oldest = std::chrono::minutes(1)) : oldest_(oldest) {}

  // Sends a POST request over a pooled or new connection, and waits for the response. If the server has closed the
  // pooled connection, sends the request again over a new connection.
  Result<Answer> ask(const Address& address, std::string_view target, const std::string& body, Deadline deadline);

 private:
  struct Line {
    std::unique_ptr<HttpConnection> connection;
    Clock::time_point made = Clock::now();
  };

  Line take(const Address& address);

  const Clock::duration oldest_;
  std::mutex mutex_;  // guards idle_
  std::vector<Line> idle_;
};

}  // namespace clus::net
