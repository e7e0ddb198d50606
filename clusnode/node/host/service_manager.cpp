#include "node/host/service_manager.hpp"

#include <sys/socket.h>
#include <sys/un.h>
#include <systemd/sd-daemon.h>

#include <cstddef>
#include <cstdlib>
#include <cstring>

#include "base/descriptor.hpp"

namespace clus::node {

ServiceManager::ServiceManager() {
  const char* const socket = std::getenv("NOTIFY_SOCKET");
  if (socket != nullptr && std::strlen(socket) < sizeof(sockaddr_un::sun_path)) socket_ = socket;
  ::unsetenv("NOTIFY_SOCKET");
  if (socket_.starts_with('@')) socket_.front() = '\0';  // an abstract socket address
  if (std::uint64_t limit_us = 0; sd_watchdog_enabled(1, &limit_us) > 0 && listens()) watchdog_.emplace(limit_us);
}

// sd_notify() would need NOTIFY_SOCKET to stay in the environment, where etcd would find the variable and use it.
void ServiceManager::tell(std::string_view state) const {
  if (!listens()) return;
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  const std::size_t size = offsetof(sockaddr_un, sun_path) + socket_.copy(address.sun_path, socket_.size());
  const Descriptor line(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  ::sendto(*line, state.data(), state.size(), MSG_NOSIGNAL, reinterpret_cast<const sockaddr*>(&address),
           static_cast<socklen_t>(size));
}

}  // namespace clus::node
