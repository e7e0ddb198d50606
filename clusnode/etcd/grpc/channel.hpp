#pragma once
// A minimal gRPC client for sequential calls over a Unix socket. nghttp2 implements HTTP/2.
#include <cstdint>
#include <string>
#include <string_view>

#include "net/http_connection.hpp"
#include "store/etcd/messages.hpp"

struct nghttp2_session;

namespace clus::store::etcd::grpc {

// A gRPC connection to an etcd member, with the errors of net::HttpConnection. Any error but a timeout of message()
// closes the connection. Not thread-safe, except for wake().
class Channel {
 public:
  explicit Channel(net::Address member);
  ~Channel();
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;

  bool connected() const noexcept { return socket_ >= 0; }

  // Starts a call with a single request message, connecting first if necessary. A member without a leader rejects the
  // call. After an error, the member has not received the whole request.
  Status call(std::string_view method, std::string_view message, net::Deadline deadline);

  // Returns the next response message. Fails with NoMoreItems when the call has ended; end() then has its status.
  Result<std::string> message(net::Deadline deadline);
  const Refusal& end() const noexcept { return call_.end; }

  // Makes a blocked message(), or else the next that would block, return WaitTimeout. Any thread may call this.
  void wake() const noexcept;

  void close() noexcept;

 private:
  struct Call {
    std::int32_t stream = 0;
    std::string_view unsent;  // the rest of the request; valid only during call()
    std::string messages;
    bool has_ended = false;     // the member has sent trailers or reset the stream
    bool is_cut_short = false;  // the call ended before the whole request was sent
    bool is_closed = false;     // the HTTP/2 stream is closed: normally, by GOAWAY or by a protocol error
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
  nghttp2_session* session_ = nullptr;  // null unless connected
  std::string output_;                  // bytes from nghttp2 that are not yet written to the socket
  Call call_;
};

}  // namespace clus::store::etcd::grpc
