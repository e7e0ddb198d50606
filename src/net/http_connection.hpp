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

// The status of a heartbeat, see Limits::tells_progress. The answer itself is still to be read.
inline constexpr unsigned kProcessing = 102;

struct Answer {
  unsigned status = 0;
  std::string body;
};

// One connection, kept for the next request. An error closes it, and connect() opens it again; only answer() and line()
// that are late leave it open and can be called again. Not shared between threads, except for wake().
//
// Errors, each but the first with a cause where there is more to say:
//   WaitTimeout           the deadline has passed
//   HostNodeNotAvailable  nobody listens, or the name is unknown
//   MutualAuthFailed      the server has no certificate that the own side trusts, or one for another host
//   AccessDenied          the server refuses the own certificate, or the permissions of the Unix socket refuse this user.
//                         A refused certificate may show only when the answer is read: connect() does not wait for that.
//   ReadFault             the connection broke, or the other side speaks something else
class HttpConnection {
 public:
  explicit HttpConnection(Address address);
  ~HttpConnection();
  HttpConnection(const HttpConnection&) = delete;
  HttpConnection& operator=(const HttpConnection&) = delete;

  const Address& address() const noexcept;
  bool connected() const noexcept;

  // Does nothing when it is connected. Of the addresses of a name it takes the first that answers.
  Status connect(Deadline deadline);

  // Sends a request with a JSON body over the open connection. Its answer is read either whole or line by line. After
  // an error the other side has not got the whole request. It may answer before it has: then this succeeds.
  Status post(std::string_view target, const Headers& headers, const std::string& body, Deadline deadline);

  Status get(std::string_view target, Deadline deadline, const std::string& body = {});  // the same with GET

  Result<Answer> answer(Deadline deadline);

  // The next line of an answer that goes on, without its end. HttpServer sends an empty one as a heartbeat.
  // WaitTimeout: none came in time, or wake() was called. NoMoreItems: the answer has ended.
  Result<std::string> line(Deadline deadline);

  // From any thread: an answer() or line() that waits, or else the next that would, returns WaitTimeout at once.
  void wake();

  void close() noexcept;
  int descriptor() noexcept;  // of the socket; -1: there is none

 private:
  class Stream;
  std::unique_ptr<Stream> stream_;
};

// Connects if need be, sends a request, and waits for its whole answer.
Result<Answer> ask_over(HttpConnection& connection, std::string_view target, const std::string& body,
                        Deadline deadline);

// The same over a connection of its own.
Result<Answer> ask_once(const Address& address, std::string_view target, const std::string& body, Deadline deadline);

}  // namespace clus::net
