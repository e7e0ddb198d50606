#pragma once
// Calls of gRPC over a Unix socket, one after the other. HTTP/2 is left to nghttp2.
#include <cstdint>
#include <string>
#include <string_view>

#include "net/http_connection.hpp"
#include "store/etcd/messages.hpp"

struct nghttp2_session;

namespace clus::store::etcd::grpc {

// Has the errors of net::HttpConnection. An error closes it; only a message() that is late can be called again. Not shared
// between threads, except for wake().
class Channel {
 public:
  explicit Channel(net::Address member);
  ~Channel();
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;

  bool connected() const noexcept { return socket_ >= 0; }

  // Connects if need be, and sends the only message of a call that a member refuses without a leader. After an error the
  // member has not got all of it.
  Status call(std::string_view method, std::string_view message, net::Deadline deadline);

  // Returns the next message of the answer. NoMoreItems: the call has ended, and end() says how.
  Result<std::string> message(net::Deadline deadline);
  const Refusal& end() const noexcept { return call_.end; }

  // From any thread: a message() that waits, or else the next that would, returns WaitTimeout at once.
  void wake() const noexcept;

  void close() noexcept;

 private:
  struct Call {
    std::int32_t stream = 0;
    std::string_view unsent;  // of the request, while call() runs
    std::string messages;
    bool has_ended = false;     // by the member
    bool is_cut_short = false;  // it ended before all of the request was sent
    bool is_closed = false;     // nothing more comes: it has ended, was left out by a GOAWAY, or its answer is no HTTP
    Refusal end;
  };
  struct Callbacks;

  bool takes_calls();
  Status connect(net::Deadline deadline);
  Status send(std::string_view method, std::string_view body, net::Deadline deadline);
  Status flush(net::Deadline deadline);
  Status flush_and_receive(net::Deadline deadline, bool may_be_woken);
  Status receive(net::Deadline deadline, bool may_be_woken);

  const net::Address member_;
  const int wake_;
  int socket_ = -1;
  nghttp2_session* session_ = nullptr;  // while connected
  std::string output_;                  // of the session, and not yet written
  Call call_;
};

}  // namespace clus::store::etcd::grpc
