#pragma once
// A client for HTTP/1.1 whose calls have deadlines.
#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.hpp"
#include "net/address.hpp"

namespace clus::net {

using Clock = std::chrono::steady_clock;
using Deadline = Clock::time_point;

using Headers = std::vector<std::pair<std::string, std::string>>;

// HTTP status 102, which the server sends as a heartbeat (see Limits::tells_progress). The final response follows
// later.
inline constexpr unsigned kProcessing = 102;

struct Answer {
  unsigned status = 0;
  std::string body;
};

// A keep-alive connection to an HTTP server. An error closes the connection, and connect() reopens it. The exception is
// a timeout in answer() or line(), which can then be called again. Not thread-safe, except for wake().
//
// The main errors; all but WaitTimeout may come with a message (cause::keep):
//   WaitTimeout           the deadline has passed
//   HostNodeNotAvailable  the address is unreachable or has no server, or the host name is unknown
//   MutualAuthFailed      the server's certificate is not trusted, or is for another host
//   AccessDenied          the server rejects the client certificate, or this user may not use the Unix socket. A
//                         rejected certificate may be reported only when the response is read, not by connect().
//   ReadFault             the connection broke, or the server uses another protocol
class HttpConnection {
 public:
  explicit HttpConnection(Address address);
  ~HttpConnection();
  HttpConnection(const HttpConnection&) = delete;
  HttpConnection& operator=(const HttpConnection&) = delete;

  const Address& address() const noexcept;
  bool connected() const noexcept;

  // Connects to the server, unless already connected. If the host name has several addresses, the first to accept wins.
  Status connect(Deadline deadline);

  // Sends a POST request with a JSON body over the open connection. Read the response with answer() or line(). An error
  // means that the server has not received the whole request. An early response, such as a rejection, counts as
  // success.
  Status post(std::string_view target, const Headers& headers, const std::string& body, Deadline deadline);

  Status get(std::string_view target, Deadline deadline, const std::string& body = {});  // like post(), but sends GET

  Result<Answer> answer(Deadline deadline);

  // Returns the next line of a streamed response, without the line break. HttpServer sends empty lines as heartbeats.
  // Fails with WaitTimeout at the deadline or after wake(), and with NoMoreItems when the response has ended.
  Result<std::string> line(Deadline deadline);

  // Interrupts a blocked answer() or line(), which then returns WaitTimeout. If none is blocked, interrupts the next.
  // Any thread may call this.
  void wake();

  void close() noexcept;
  int descriptor() noexcept;  // the socket's descriptor, or -1 if not connected

 private:
  class Stream;
  std::unique_ptr<Stream> stream_;
};

// Connects if necessary, sends a POST request, and waits for the complete response.
Result<Answer> ask_over(HttpConnection& connection, std::string_view target, const std::string& body,
                        Deadline deadline);

// Opens a new connection, sends a POST request, waits for the complete response, and closes the connection.
Result<Answer> ask_once(const Address& address, std::string_view target, const std::string& body, Deadline deadline);

}  // namespace clus::net
