#pragma once
// Connections for requests that recur and may be sent twice. A handshake of TLS costs both sides many times what a
// request does. Threads: any.
#include <mutex>
#include <vector>

#include "net/http_connection.hpp"

namespace clus::net {

class KeptConnections {
 public:
  // A connection that has not been used for `rest` is closed at the next request to any address.
  explicit KeptConnections(Clock::duration rest = std::chrono::minutes(1)) : rest_(rest) {}

  // As ask_once(). If the other side has closed the kept connection, the request is sent again over a new one.
  Result<Answer> ask(const Address& address, std::string_view target, const std::string& body, Deadline deadline);

 private:
  struct Idle {
    std::unique_ptr<HttpConnection> connection;
    Clock::time_point since;
  };

  std::unique_ptr<HttpConnection> take(const Address& address);

  const Clock::duration rest_;
  std::mutex mutex_;  // of what follows
  std::vector<Idle> idle_;
};

}  // namespace clus::net
