#pragma once
// Connections for requests that recur and may be sent twice. A handshake of TLS costs both sides many times what a
// request does. Threads: any.
#include <mutex>
#include <vector>

#include "net/http_connection.hpp"

namespace clus::net {

class KeptConnections {
 public:
  // A connection that is older is closed at the next request to any address. Its name may lead elsewhere by then.
  explicit KeptConnections(Clock::duration oldest = std::chrono::minutes(1)) : oldest_(oldest) {}

  // As ask_once(). If the other side has closed the kept connection, the request is sent again over a new one.
  Result<Answer> ask(const Address& address, std::string_view target, const std::string& body, Deadline deadline);

 private:
  struct Line {
    std::unique_ptr<HttpConnection> connection;
    Clock::time_point made = Clock::now();
  };

  Line take(const Address& address);

  const Clock::duration oldest_;
  std::mutex mutex_;  // of what follows
  std::vector<Line> idle_;
};

}  // namespace clus::net
