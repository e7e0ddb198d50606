#include "store/etcd/grpc/channel.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <nghttp2/nghttp2.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <new>
#include <system_error>
#include <utility>

namespace clus::store::etcd::grpc {
namespace {

constexpr std::size_t kAtOnce = 65'536;    // bytes per socket read, and batch size for writes
constexpr std::int32_t kWindow = 1 << 20;  // the HTTP/2 receive window
constexpr std::size_t kMessageHead = 5;    // gRPC message prefix: compression flag and length

std::string with_head(std::string_view message) {
  const std::uint32_t size = htonl(static_cast<std::uint32_t>(message.size()));
  std::string body(kMessageHead, '\0');
  std::memcpy(&body[1], &size, sizeof size);
  body += message;
  return body;
}

std::size_t size_in_head(std::string_view body) {
  std::uint32_t size = 0;
  std::memcpy(&size, &body[1], sizeof size);
  return ntohl(size);
}

std::string_view as_text(const std::uint8_t* bytes, std::size_t size) {
  return {reinterpret_cast<const char*>(bytes), size};
}

// Builds an HTTP/2 header field. The const_cast is safe, because nghttp2 only copies the name and value.
nghttp2_nv header_field(std::string_view name, std::string_view value) {
  const auto bytes = [](std::string_view text) {
    return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
  };
  return {bytes(name), bytes(value), name.size(), value.size(), NGHTTP2_NV_FLAG_NONE};
}

// Waits for `events` on the socket. Fails with WaitTimeout at the deadline, or when the eventfd `wake` (-1 for none) is
// signaled.
Status await_socket(int socket, short events, int wake, net::Deadline deadline) {
  constexpr std::int64_t kLongest_ms = 60'000;
  for (;;) {
    const auto left_ms = std::chrono::ceil<std::chrono::milliseconds>(deadline - net::Clock::now()).count();
    std::array<pollfd, 2> files{{{socket, events, 0}, {wake, POLLIN, 0}}};
    const int ready =
        ::poll(files.data(), files.size(), static_cast<int>(std::clamp<std::int64_t>(left_ms, 0, kLongest_ms)));
    if (ready < 0 && errno != EINTR) return Error::ReadFault;
    if (eventfd_t count = 0; files[1].revents != 0 && ::eventfd_read(wake, &count) == 0) return Error::WaitTimeout;
    if (files[0].revents != 0) return {};
    if (net::Clock::now() >= deadline) return Error::WaitTimeout;
  }
}

}  // namespace

// The nghttp2 callbacks, which record the current call's response and drop frames of earlier calls. They must not
// throw.
struct Channel::Callbacks {
  static nghttp2_session* new_session(Call& call) {
    nghttp2_session_callbacks* callbacks = nullptr;
    if (nghttp2_session_callbacks_new(&callbacks) != 0) return nullptr;
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
    nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
    nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, on_frame);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_close);
    nghttp2_session* session = nullptr;
    const bool is_made = nghttp2_session_client_new(&session, callbacks, &call) == 0;
    nghttp2_session_callbacks_del(callbacks);
    return is_made ? session : nullptr;
  }

  static Call* call_of(std::int32_t stream, void* user) {
    auto* const call = static_cast<Call*>(user);
    return stream == call->stream ? call : nullptr;
  }

  static bool is_trailers(const nghttp2_frame& frame) {
    return frame.hd.type == NGHTTP2_HEADERS && (frame.hd.flags & NGHTTP2_FLAG_END_STREAM) != 0;
  }

  static ssize_t read_request(nghttp2_session*, std::int32_t, std::uint8_t* bytes, std::size_t most,
                              std::uint32_t* flags, nghttp2_data_source*, void* user) {
    std::string_view& unsent = static_cast<Call*>(user)->unsent;
    const std::size_t size = unsent.copy(reinterpret_cast<char*>(bytes), most);
    unsent.remove_prefix(size);
    if (unsent.empty()) *flags |= NGHTTP2_DATA_FLAG_EOF;
    return static_cast<ssize_t>(size);
  }

  static int on_data(nghttp2_session*, std::uint8_t, std::int32_t stream, const std::uint8_t* bytes, std::size_t size,
                     void* user) try {
    if (Call* const call = call_of(stream, user)) call->messages += as_text(bytes, size);
    return 0;
  } catch (const std::bad_alloc&) {
    return NGHTTP2_ERR_CALLBACK_FAILURE;
  }

  static int on_header(nghttp2_session*, const nghttp2_frame* frame, const std::uint8_t* name_bytes,
                       std::size_t name_size, const std::uint8_t* value_bytes, std::size_t value_size, std::uint8_t,
                       void* user) try {
    Call* const call = call_of(frame->hd.stream_id, user);
    if (!call || !is_trailers(*frame)) return 0;
    const std::string_view name = as_text(name_bytes, name_size), value = as_text(value_bytes, value_size);
    if (name == "grpc-status") std::from_chars(value.data(), value.data() + value.size(), call->end.code);
    if (name == "grpc-message") call->end.text = value;
    return 0;
  } catch (const std::bad_alloc&) {
    return NGHTTP2_ERR_CALLBACK_FAILURE;
  }

  static int on_frame(nghttp2_session*, const nghttp2_frame* frame, void* user) {
    Call* const call = call_of(frame->hd.stream_id, user);
    if (call && (is_trailers(*frame) || frame->hd.type == NGHTTP2_RST_STREAM)) call->has_ended = true;
    return 0;
  }

  static int on_close(nghttp2_session*, std::int32_t stream, std::uint32_t, void* user) {
    if (Call* const call = call_of(stream, user)) call->is_closed = true;
    return 0;
  }
};

Channel::Channel(net::Address member) : member_(std::move(member)), wake_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
  if (wake_ < 0) throw std::system_error(errno, std::generic_category(), "eventfd");
}

Channel::~Channel() {
  close();
  ::close(wake_);
}

void Channel::wake() const noexcept { ::eventfd_write(wake_, 1); }

void Channel::close() noexcept {
  if (connected()) ::close(std::exchange(socket_, -1));
  nghttp2_session_del(std::exchange(session_, nullptr));
  output_.clear();
}

Status Channel::call(std::string_view method, std::string_view message, net::Deadline deadline) {
  if (std::exchange(call_, {}).is_cut_short) close();  // reconnect, or nghttp2 would resume the old request
  Status sent = takes_calls() ? Status{} : connect(deadline);
  if (sent) sent = send(method, with_head(message), deadline);
  call_.is_cut_short = !std::exchange(call_.unsent, {}).empty();
  if (!sent) close();
  return sent;
}

// Returns whether the connection can take another call. First reads pending input, because the member may have sent
// GOAWAY or disconnected since the last call.
bool Channel::takes_calls() {
  Status read;
  while (connected() && read) read = flush_and_receive(net::Clock::now(), false);
  return read.error() == Error::WaitTimeout && nghttp2_session_check_request_allowed(session_) != 0;
}

Status Channel::connect(net::Deadline deadline) {
  close();
  net::HttpConnection opener(member_);  // only opens the socket, with the usual error messages
  if (const Status opened = opener.connect(deadline); !opened) return opened;
  socket_ = ::fcntl(opener.descriptor(), F_DUPFD_CLOEXEC, 0);
  session_ = Callbacks::new_session(call_);
  const std::array<nghttp2_settings_entry, 2> settings{
      {{NGHTTP2_SETTINGS_ENABLE_PUSH, 0}, {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, kWindow}}};
  if (!connected() || !session_ ||
      nghttp2_submit_settings(session_, NGHTTP2_FLAG_NONE, settings.data(), settings.size()) != 0 ||
      nghttp2_session_set_local_window_size(session_, NGHTTP2_FLAG_NONE, 0, kWindow) != 0)
    return Error::NoSystemResources;
  return {};
}

// Sends a request. Succeeds once the last byte is written, or if the member ends the call without reading the whole
// body.
Status Channel::send(std::string_view method, std::string_view body, net::Deadline deadline) {
  const std::array fields{header_field(":method", "POST"),
                          header_field(":scheme", "http"),
                          header_field(":path", method),
                          header_field(":authority", "localhost"),
                          header_field("content-type", "application/grpc"),
                          header_field("te", "trailers"),
                          header_field("hasleader", "true")};
  const nghttp2_data_provider request{{}, Callbacks::read_request};
  call_.unsent = body;
  call_.stream = nghttp2_submit_request(session_, nullptr, fields.data(), fields.size(), &request, nullptr);
  if (call_.stream < 0) return Error::NoSystemResources;
  while (!call_.has_ended) {
    if (const Status written = flush(deadline); !written || call_.unsent.empty()) return written;
    if (const Status read = receive(deadline, false); !read) return read;
  }
  return {};
}

// Writes as much pending output as flow control permits. The frames of a small request share one write.
Status Channel::flush(net::Deadline deadline) {
  for (;;) {
    while (output_.size() < kAtOnce) {
      const std::uint8_t* bytes = nullptr;
      const auto size = nghttp2_session_mem_send(session_, &bytes);
      if (size < 0) return Error::ReadFault;
      if (size == 0) break;
      output_ += as_text(bytes, static_cast<std::size_t>(size));
    }
    if (output_.empty()) return {};
    const auto sent = ::send(socket_, output_.data(), output_.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent < 0 && errno != EAGAIN) return Error::ReadFault;
    if (sent >= 0)
      output_.erase(0, static_cast<std::size_t>(sent));
    else if (const Status ready = await_socket(socket_, POLLOUT, -1, deadline); !ready)
      return ready;
  }
}

Result<std::string> Channel::message(net::Deadline deadline) {
  while (connected()) {
    std::string& all = call_.messages;
    if (all.size() >= kMessageHead) {
      if (const std::size_t size = size_in_head(all); all.size() - kMessageHead >= size) {
        std::string first = std::exchange(all, all.substr(kMessageHead + size));
        first.resize(kMessageHead + size);
        first.erase(0, kMessageHead);
        return first;
      }
    }
    const Error error = call_.has_ended ? Error::NoMoreItems : flush_and_receive(deadline, true).error();
    if (error != Error::None && error != Error::WaitTimeout) close();
    if (error != Error::None) return error;
  }
  return Error::ReadFault;
}

Status Channel::flush_and_receive(net::Deadline deadline, bool may_be_woken) {
  (void)flush(deadline);  // ignore a write error: the member may have responded anyway
  return receive(deadline, may_be_woken);
}

// Reads from the socket once, and passes the bytes to nghttp2. Any replies, including the GOAWAY after a protocol
// error, wait for the next flush().
Status Channel::receive(net::Deadline deadline, bool may_be_woken) {
  if (call_.is_closed || nghttp2_session_want_read(session_) == 0) return Error::ReadFault;
  if (const Status ready = await_socket(socket_, POLLIN, may_be_woken ? wake_ : -1, deadline); !ready) return ready;
  std::array<std::uint8_t, kAtOnce> bytes;  // NOLINT(cppcoreguidelines-pro-type-member-init): filled at once
  // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): MSG_DONTWAIT
  const auto got = ::recv(socket_, bytes.data(), bytes.size(), MSG_DONTWAIT);
  if (got <= 0 || nghttp2_session_mem_recv(session_, bytes.data(), static_cast<std::size_t>(got)) < 0)
    return Error::ReadFault;
  return {};
}

}  // namespace clus::store::etcd::grpc
