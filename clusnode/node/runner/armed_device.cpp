#include "node/runner/armed_device.hpp"

#include <sys/socket.h>

#include <array>
#include <cstring>

#include "node/refusal.hpp"

namespace clus::node {
namespace {

// A socket message that carries the watchdog's timeout and one file descriptor; see SCM_RIGHTS in unix(7).
struct ControlMessage {
  ControlMessage() {
    message.msg_iov = &data;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
  }
  ControlMessage(const ControlMessage&) = delete;
  ControlMessage& operator=(const ControlMessage&) = delete;

  Millis timeout_ms = 0;
  iovec data{&timeout_ms, sizeof timeout_ms};
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
  msghdr message{};
};

Refusal cannot_keep() {
  return Refusal(std::string("The runner cannot keep a watchdog open: ") + std::strerror(errno) + ".");
}

}  // namespace

ArmedDevice::ArmedDevice() {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, ends.data()) != 0) throw cannot_keep();
  in_ = Descriptor(ends[0]);
  out_ = Descriptor(ends[1]);
}

void ArmedDevice::keep(int device, Millis timeout_ms) const {
  const bool had_one = find().has_value();
  ControlMessage packet;
  packet.timeout_ms = timeout_ms;
  cmsghdr rights{};
  rights.cmsg_len = CMSG_LEN(sizeof device);
  rights.cmsg_level = SOL_SOCKET;
  rights.cmsg_type = SCM_RIGHTS;
  std::memcpy(packet.control.data(), &rights, sizeof rights);
  std::memcpy(packet.control.data() + CMSG_LEN(0), &device, sizeof device);
  if (::sendmsg(*in_, &packet.message, 0) < 0) throw cannot_keep();
  // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): the socket is non-blocking
  if (had_one) ::recv(*out_, nullptr, 0, 0);
}

std::optional<ArmedDevice::Kept> ArmedDevice::find() const {
  ControlMessage packet;
  int device = -1;
  if (::recvmsg(*out_, &packet.message, MSG_PEEK | MSG_CMSG_CLOEXEC) < 0) return std::nullopt;
  if (packet.message.msg_controllen != 0) std::memcpy(&device, packet.control.data() + CMSG_LEN(0), sizeof device);
  return Kept{Descriptor(device), packet.timeout_ms};
}

void ArmedDevice::drop() const {
  // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): the socket is non-blocking
  while (::recv(*out_, nullptr, 0, 0) >= 0) {
  }
}

}  // namespace clus::node
