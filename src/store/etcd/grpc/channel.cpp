#include "store/etcd/grpc/channel.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <system_error>
#include <utility>

#include "store/etcd/grpc/trailers.hpp"

namespace clus::store::etcd::grpc {

enum class FrameType : std::uint8_t {
  Data = 0,
  Headers = 1,
  Reset = 3,
  Settings = 4,
  Ping = 6,
  GoAway = 7,
  WindowUpdate = 8,
  Continuation = 9
};

namespace {

constexpr unsigned kEndStream = 1, kAck = 1, kEndHeaders = 4, kPadded = 8, kPriority = 32;
constexpr std::uint32_t kTableSizeSetting = 1, kWindowSetting = 4;

constexpr std::size_t kFrameHead = 9, kLargestFrame = 16'384, kMessageHead = 5;
constexpr std::uint32_t kWindow = 1 << 20;  // so much the member may send ahead
constexpr std::uint32_t kLastStream = 0x7FFF'FFFF;

std::string big_endian(std::size_t number, int size) {
  std::string bytes;
  while (size-- > 0) bytes += static_cast<char>(number >> 8 * size & 0xFF);
  return bytes;
}

std::uint32_t from_big_endian(std::string_view bytes) {
  std::uint32_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<unsigned char>(byte);
  return number;
}

void add_frame(std::string& output, FrameType type, unsigned flags, std::uint32_t stream, std::string_view payload) {
  output.append(big_endian(payload.size(), 3)).append({static_cast<char>(type), static_cast<char>(flags)});
  output.append(big_endian(stream, 4)).append(payload);
}

// Literal fields of HPACK, all shorter than 127 bytes.
std::string headers_of(std::string_view method) {
  const std::pair<std::string_view, std::string_view> fields[] = {{":method", "POST"},
                                                                  {":scheme", "http"},
                                                                  {":path", method},
                                                                  {":authority", "localhost"},
                                                                  {"content-type", "application/grpc"},
                                                                  {"te", "trailers"},
                                                                  {"hasleader", "true"}};
  std::string block;
  for (const auto& [name, value] : fields) {
    block.append(1, '\0').append(big_endian(name.size(), 1)).append(name);
    block.append(big_endian(value.size(), 1)).append(value);
  }
  return block;
}

// WaitTimeout also when `wake` is set; -1: there is none.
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

struct Channel::Frame {
  FrameType type;
  unsigned flags;
  std::uint32_t stream;
  std::string_view payload;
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
}

// ---- sending -----------------------------------------------------------------------------------------------------------

Status Channel::call(std::string_view method, std::string_view message, net::Deadline deadline) {
  call_ = {};
  if (const Status there = takes_calls() ? Status{} : connect(deadline); !there) return there;
  call_.stream = std::exchange(link_.next_stream, link_.next_stream + 2);
  call_.flow.may_send = link_.window_of_calls;
  add_frame(link_.output, FrameType::Headers, kEndHeaders, call_.stream, headers_of(method));
  const Status sent = send(('\0' + big_endian(message.size(), 4)).append(message), deadline);
  if (!sent) close();
  return sent;
}

// Nobody reads between two calls. The member may have said goodbye meanwhile.
bool Channel::takes_calls() {
  Status read;
  while (connected() && read) read = receive(net::Clock::now(), false);
  return read.error() == Error::WaitTimeout && !link_.is_ending && link_.next_stream < kLastStream;
}

Status Channel::connect(net::Deadline deadline) {
  close();
  net::HttpConnection opener(member_);  // which can say why there is no connection
  if (const Status opened = opener.connect(deadline); !opened) return opened;
  socket_ = ::fcntl(opener.descriptor(), F_DUPFD_CLOEXEC, 0);
  if (!connected()) return Error::NoSystemResources;
  link_ = {};
  link_.output = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  add_frame(
      link_.output, FrameType::Settings, 0, 0,
      big_endian(kTableSizeSetting, 2) + big_endian(0, 4) + big_endian(kWindowSetting, 2) + big_endian(kWindow, 4));
  add_frame(link_.output, FrameType::WindowUpdate, 0, 0, big_endian(kWindow - kFirstWindow, 4));
  return {};
}

// A member that does not want all of the body ends the call before.
Status Channel::send(std::string_view body, net::Deadline deadline) {
  while (!body.empty() && !call_.has_ended) {
    const auto size = std::min(
        {static_cast<std::int64_t>(std::min(body.size(), kLargestFrame)), link_.flow.may_send, call_.flow.may_send});
    if (size <= 0) {
      if (const Status read = receive(deadline, false); !read) return read;
      continue;
    }
    const std::string_view piece = body.substr(0, static_cast<std::size_t>(size));
    body.remove_prefix(piece.size());
    link_.flow.may_send -= size;
    call_.flow.may_send -= size;
    add_frame(link_.output, FrameType::Data, body.empty() ? kEndStream : 0, call_.stream, piece);
    if (const Status written = flush(deadline); !written) return written;
  }
  return {};
}

Status Channel::flush(net::Deadline deadline) {
  while (!link_.output.empty()) {
    const auto sent = ::send(socket_, link_.output.data(), link_.output.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent < 0 && errno != EAGAIN) return Error::ReadFault;
    if (sent >= 0)
      link_.output.erase(0, static_cast<std::size_t>(sent));
    else if (const Status ready = await_socket(socket_, POLLOUT, -1, deadline); !ready)
      return ready;
  }
  return {};
}

// ---- receiving ---------------------------------------------------------------------------------------------------------

Result<std::string> Channel::message(net::Deadline deadline) {
  while (connected()) {
    std::string& all = call_.messages;
    if (all.size() >= kMessageHead) {
      if (const std::size_t size = from_big_endian(std::string_view(all).substr(1, 4));
          all.size() - kMessageHead >= size) {
        std::string first = std::exchange(all, all.substr(kMessageHead + size));
        first.resize(kMessageHead + size);
        first.erase(0, kMessageHead);
        return first;
      }
    }
    const Error error = call_.has_ended ? Error::NoMoreItems : receive(deadline, true).error();
    if (error != Error::None && error != Error::WaitTimeout) close();
    if (error != Error::None) return error;
  }
  return Error::ReadFault;
}

// Takes what comes next.
Status Channel::receive(net::Deadline deadline, bool may_be_woken) {
  (void)flush(deadline);  // a member that takes no more may still have answered
  if (const Status ready = await_socket(socket_, POLLIN, may_be_woken ? wake_ : -1, deadline); !ready) return ready;
  std::array<char, 4 * kLargestFrame> bytes;  // NOLINT(cppcoreguidelines-pro-type-member-init): filled at once
  const auto got = ::recv(socket_, bytes.data(), bytes.size(), MSG_DONTWAIT);
  if (got <= 0) return Error::ReadFault;
  std::string_view rest = link_.input.append(bytes.data(), static_cast<std::size_t>(got));
  while (rest.size() >= kFrameHead) {
    const std::size_t size = from_big_endian(rest.substr(0, 3));
    if (size > kLargestFrame) return Error::ReadFault;
    if (rest.size() < kFrameHead + size) break;
    if (!take({static_cast<FrameType>(rest[3]), static_cast<unsigned char>(rest[4]),
               from_big_endian(rest.substr(5, 4)) & kLastStream, rest.substr(kFrameHead, size)}))
      return Error::ReadFault;
    rest.remove_prefix(kFrameHead + size);
  }
  link_.input.erase(0, link_.input.size() - rest.size());
  return {};
}

// What still comes for earlier calls is dropped. Answers to the member go with the next flush().
bool Channel::take(const Frame& frame) {
  const bool is_of_call = frame.stream != 0 && frame.stream == call_.stream;
  switch (frame.type) {
    case FrameType::Data:
      count(link_.flow, 0, frame.payload.size());
      if (is_of_call) count(call_.flow, frame.stream, frame.payload.size());
      if (is_of_call) call_.messages += frame.payload;
      return (frame.flags & kPadded) == 0;
    case FrameType::Headers:
    case FrameType::Continuation:
      if (is_of_call) take_headers(frame);
      return (frame.flags & (kPadded | kPriority)) == 0;
    case FrameType::Reset:
      if (is_of_call) call_.has_ended = true;
      break;
    case FrameType::Settings:
      if ((frame.flags & kAck) == 0) take_settings(frame.payload);
      break;
    case FrameType::Ping:
      if ((frame.flags & kAck) == 0) add_frame(link_.output, FrameType::Ping, kAck, 0, frame.payload);
      break;
    case FrameType::GoAway:
      link_.is_ending = true;
      break;
    case FrameType::WindowUpdate:
      if (frame.stream == 0 || is_of_call)
        (is_of_call ? call_.flow : link_.flow).may_send += from_big_endian(frame.payload) & kLastStream;
      break;
  }
  return true;
}

void Channel::take_settings(std::string_view settings) {
  constexpr std::size_t kEach = 6;
  for (; settings.size() >= kEach; settings.remove_prefix(kEach)) {
    if (from_big_endian(settings.substr(0, 2)) != kWindowSetting) continue;
    const std::int64_t window = from_big_endian(settings.substr(2, 4));
    call_.flow.may_send += window - std::exchange(link_.window_of_calls, window);
  }
  add_frame(link_.output, FrameType::Settings, kAck, 0, {});
}

void Channel::take_headers(const Frame& frame) {
  if (frame.type == FrameType::Headers) call_.has_trailers = (frame.flags & kEndStream) != 0;
  if (!call_.has_trailers) return;
  call_.trailers += frame.payload;
  if ((frame.flags & kEndHeaders) == 0) return;
  call_.end = read_trailers(call_.trailers);
  call_.has_ended = true;
}

void Channel::count(Flow& flow, std::uint32_t stream, std::size_t bytes) {
  flow.received += static_cast<std::uint32_t>(bytes);
  if (flow.received < kWindow / 2) return;
  add_frame(link_.output, FrameType::WindowUpdate, 0, stream, big_endian(std::exchange(flow.received, 0), 4));
}

}  // namespace clus::store::etcd::grpc
