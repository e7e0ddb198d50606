#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>

#include "base/cause.hpp"
#include "host/channel.hpp"

namespace clus::host {

struct Channel::System {
  int socket = -1;
  char received[1 << 16] = {};
};

Result<Channel::Pair> Channel::make_pair() {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
    return cause::keep(Error::NoSystemResources,
                       std::string("Cannot create a socket for the resource host: ") + std::strerror(errno) + ".");
  return Pair(std::make_unique<Channel>(ends[0]), std::make_unique<Channel>(ends[1]));
}

Channel::Channel(std::intptr_t handle) : handle_(handle), system_(std::make_unique<System>()) {
  system_->socket = static_cast<int>(handle);
}

Channel::~Channel() { close(system_->socket); }

bool Channel::send(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t sent = ::send(system_->socket, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno != EINTR) return false;
    if (sent > 0) bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

void Channel::stop_sending() { shutdown(system_->socket, SHUT_WR); }

std::optional<std::string_view> Channel::receive(int timeout_ms) {
  pollfd wanted{system_->socket, POLLIN, 0};
  if (poll(&wanted, 1, timeout_ms) <= 0) return std::string_view();
  const ssize_t size = recv(system_->socket, system_->received, sizeof system_->received, 0);
  if (size > 0) return std::string_view(system_->received, static_cast<std::size_t>(size));
  if (size < 0 && errno == EINTR) return std::string_view();
  return std::nullopt;
}

}  // namespace clus::host
