#include "node/host/own_host.hpp"

#include <netdb.h>

#include <algorithm>
#include <memory>

#include "runner/network/interfaces.hpp"

namespace clus::node {

bool is_own_host(const std::string& host) {
  const auto own = runner::read_interfaces();
  addrinfo* found = nullptr;
  if (!own || ::getaddrinfo(host.c_str(), nullptr, nullptr, &found) != 0) return false;
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, ::freeaddrinfo);
  for (const addrinfo* each = found; each != nullptr; each = each->ai_next) {
    char text[NI_MAXHOST];
    if (::getnameinfo(each->ai_addr, each->ai_addrlen, text, sizeof text, nullptr, 0, NI_NUMERICHOST) != 0) continue;
    const auto is_it = [&](const runner::Interface& one) { return one.address == runner::Ip::parse(text); };
    if (std::ranges::any_of(*own, is_it)) return true;
  }
  return false;
}

}  // namespace clus::node
