#pragma once
// Calls of gRPC over a Unix socket, one after the other. That takes a small part of HTTP/2 (RFC 9113).
#include <cstdint>
#include <string>
#include <string_view>

#include "net/http_connection.hpp"
#include "store/etcd/messages.hpp"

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
  static constexpr std::int64_t kFirstWindow = 65'535;

  // Flow control, of the connection or of a call.
  struct Flow {
    std::int64_t may_send = kFirstWindow;
    std::uint32_t received = 0;  // since the member was last told
  };
  struct Link {
    Flow flow;
    std::int64_t window_of_calls = kFirstWindow;
    std::uint32_t next_stream = 1;
    bool is_ending = false;  // the member takes no more calls
    std::string input, output;
  };
  struct Call {
    Flow flow;
    std::uint32_t stream = 0;
    std::string messages, trailers;
    bool has_trailers = false, has_ended = false;
    Refusal end;
  };
  struct Frame;

  bool takes_calls();
  Status connect(net::Deadline deadline);
  Status send(std::string_view body, net::Deadline deadline);
  Status flush(net::Deadline deadline);
  Status receive(net::Deadline deadline, bool may_be_woken);
  bool take(const Frame& frame);  // false: it is not what etcd sends
  void take_settings(std::string_view settings);
  void take_headers(const Frame& frame);
  void count(Flow& flow, std::uint32_t stream, std::size_t bytes);

  const net::Address member_;
  const int wake_;
  int socket_ = -1;
  Link link_;
  Call call_;
};

}  // namespace clus::store::etcd::grpc
