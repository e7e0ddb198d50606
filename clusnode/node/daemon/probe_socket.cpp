#include "node/daemon/probe_socket.hpp"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cstring>

#include "base/guid.hpp"

namespace clus::node {
namespace {

using ProbeTag = std::array<char, 8>;
constexpr ProbeTag kProbeRequest{'c', 'l', 'u', 's', 'p', 'r', 'b', '?'};
constexpr ProbeTag kProbeReply{'c', 'l', 'u', 's', 'p', 'r', 'b', '!'};

struct ProbeDatagram {
  ProbeTag tag{};
  std::uint64_t token = 0;
};

constexpr int kDatagramsAtOnce = 256;  // limit per receive(), so that a flood cannot stall the probe round
constexpr unsigned kConnectionRounds = 2;

struct SocketName {
  SocketName() = default;
  SocketName(const IpAddress& address, std::uint16_t port) {
    if (address.v6) {
      name.six.sin6_family = AF_INET6;
      name.six.sin6_port = htons(port);
      std::memcpy(&name.six.sin6_addr, address.bytes.data(), sizeof name.six.sin6_addr);
    } else {
      name.four = {};
      name.four.sin_family = AF_INET;
      name.four.sin_port = htons(port);
      std::memcpy(&name.four.sin_addr, address.bytes.data(), sizeof name.four.sin_addr);
    }
  }

  IpAddress address() const {
    IpAddress result{.v6 = name.any.sa_family == AF_INET6};
    if (result.v6)
      std::memcpy(result.bytes.data(), &name.six.sin6_addr, sizeof name.six.sin6_addr);
    else
      std::memcpy(result.bytes.data(), &name.four.sin_addr, sizeof name.four.sin_addr);
    return result;
  }

  union {
    sockaddr_in6 six;
    sockaddr_in four;
    sockaddr any;
  } name{};
  socklen_t size = sizeof name;
};

Descriptor bound_socket(int type, const IpAddress& own, std::uint16_t port) {
  Descriptor socket(::socket(own.v6 ? AF_INET6 : AF_INET, type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  const SocketName self(own, port);
  if (!socket || ::bind(*socket, &self.name.any, self.size) != 0) return {};
  return socket;
}

// Sends a datagram. Returns false only if the local firewall has dropped it.
bool send_datagram(const Descriptor& socket, const SocketName& to, const ProbeDatagram& datagram) {
  return ::sendto(*socket, &datagram, sizeof datagram, MSG_NOSIGNAL, &to.name.any, to.size) >= 0 || errno != EPERM;
}

// Starts a non-blocking TCP connection. Closing it sends a reset, which leaves no state on either side.
Descriptor begin_connection(const IpAddress& own, const SocketName& to) {
  Descriptor socket = bound_socket(SOCK_STREAM, own, 0);
  const linger at_once{.l_onoff = 1, .l_linger = 0};
  if (!socket || ::setsockopt(*socket, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once) != 0) return {};
  if (::connect(*socket, &to.name.any, to.size) != 0 && errno != EINPROGRESS) return {};
  return socket;
}

// Returns the outcome of a TCP probe so far. Ignores a refusal if the local firewall has blocked the datagram, because
// that firewall may have refused the connection too.
ProbeAnswer answer_to(const Descriptor& connection, bool is_blocked) {
  pollfd state{*connection, POLLOUT, 0};
  int code = 0;
  socklen_t size = sizeof code;
  if (::poll(&state, 1, 0) != 1 || ::getsockopt(*connection, SOL_SOCKET, SO_ERROR, &code, &size) != 0)
    return ProbeAnswer::None;
  if (code == ECONNREFUSED || code == ECONNRESET) return is_blocked ? ProbeAnswer::None : ProbeAnswer::Refused;
  SocketName peer;
  return ::getpeername(*connection, &peer.name.any, &peer.size) == 0 ? ProbeAnswer::Tcp : ProbeAnswer::None;
}

}  // namespace

ProbeSocket::ProbeSocket(const IpAddress& own, std::uint16_t port)
    : own_(own), socket_(bound_socket(SOCK_DGRAM, own, port)) {
  if (!socket_) socket_ = bound_socket(SOCK_DGRAM, own, 0);
}

void ProbeSocket::begin_round(const ProbeTargets& targets) {
  std::erase_if(exchanges_, [&](const auto& each) { return !targets.contains(each.first); });
  for (const auto& [address, target] : targets) {
    Exchange& exchange = exchanges_[address];
    const SocketName to(address, target.port);
    exchange.last_token = std::exchange(exchange.token, SystemRandom().next());
    if (target.takes_udp) exchange.is_blocked = !send_datagram(socket_, to, {kProbeRequest, exchange.token});
    if (exchange.connection && ++exchange.connection_rounds == kConnectionRounds) exchange.connection = {};
    if (exchange.connection || !target.takes_tcp) continue;
    if (!exchange.was_silent && (target.takes_udp || exchange.last_token != 0)) continue;
    // Send a datagram even to a TCP-only target, just to learn whether the local firewall blocks it.
    if (!target.takes_udp) exchange.is_blocked = !send_datagram(socket_, to, {kProbeRequest, 0});
    exchange.connection = begin_connection(own_, to);
    exchange.connection_rounds = 0;
  }
}

void ProbeSocket::receive() {
  for (int count = 0; count < kDatagramsAtOnce; ++count) {
    ProbeDatagram datagram;
    SocketName from;
    const ssize_t size = ::recvfrom(*socket_, &datagram, sizeof datagram, MSG_TRUNC, &from.name.any, &from.size);
    if (size < 0) return;
    const auto found = exchanges_.find(from.address());
    if (size != sizeof datagram || found == exchanges_.end()) continue;
    Exchange& exchange = found->second;
    const bool is_recent = datagram.token == exchange.token || datagram.token == exchange.last_token;
    if (datagram.tag == kProbeRequest) send_datagram(socket_, from, {kProbeReply, datagram.token});
    if (datagram.tag == kProbeReply && is_recent && datagram.token != 0) exchange.has_echo = true;
  }
}

ProbeAnswer ProbeSocket::take_answer(const IpAddress& target) {
  const auto found = exchanges_.find(target);
  if (found == exchanges_.end()) return ProbeAnswer::None;
  Exchange& exchange = found->second;
  ProbeAnswer answer = std::exchange(exchange.has_echo, false) ? ProbeAnswer::Udp : ProbeAnswer::None;
  if (answer == ProbeAnswer::None && exchange.connection) answer = answer_to(exchange.connection, exchange.is_blocked);
  exchange.was_silent = answer == ProbeAnswer::None;
  if (!exchange.was_silent) exchange.connection = {};
  return exchange.was_silent && exchange.is_blocked ? ProbeAnswer::Blocked : answer;
}

}  // namespace clus::node
