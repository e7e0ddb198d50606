#include "node/host/service_manager.hpp"

#include <sys/socket.h>
#include <sys/un.h>

#include <cstddef>
#include <cstdlib>

#include "base/descriptor.hpp"

namespace clus::node {
namespace {

std::string take_variable(const char* name) {
  const char* const found = std::getenv(name);
  std::string value = found == nullptr ? "" : found;
  ::unsetenv(name);
  return value;
}

}  // namespace

ServiceManager::ServiceManager() : socket_(take_variable("NOTIFY_SOCKET")) {
  const std::string watched = take_variable("WATCHDOG_PID");
  const long long limit_us = std::strtoll(take_variable("WATCHDOG_USEC").c_str(), nullptr, 10);
  if (socket_.size() >= sizeof(sockaddr_un::sun_path)) socket_.clear();
  if (socket_.starts_with('@')) socket_.front() = '\0';  // an abstract socket address
  if (listens() && limit_us > 0 && (watched.empty() || watched == std::to_string(::getpid())))
    watchdog_.emplace(limit_us);
}

void ServiceManager::tell(std::string_view state) const {
  if (!listens()) return;
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  const std::size_t size = offsetof(sockaddr_un, sun_path) + socket_.copy(address.sun_path, socket_.size());
  const Descriptor line(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  ::sendto(*line, state.data(), state.size(), MSG_NOSIGNAL, reinterpret_cast<const sockaddr*>(&address),
           static_cast<socklen_t>(size));
}

}  // namespace clus::node
