#include "node/site/peer_proxy.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>

#include <array>
#include <cstring>
#include <vector>

#include "config/site.hpp"
#include "http/local_peer.hpp"
#include "net/http_connection.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

constexpr std::chrono::milliseconds kToReachPeer{1'500};
constexpr int kPatience_ms = 5'000;  // how long to wait for a client's request

// Waits for `socket` to become readable. Returns false on a timeout, or if `stop` is signaled.
bool await_input(int socket, int stop, int timeout_ms) {
  std::array<pollfd, 2> sources{{{socket, POLLIN, 0}, {stop, POLLIN, 0}}};
  while (::poll(sources.data(), sources.size(), timeout_ms) < 0 && errno == EINTR) {
  }
  return sources[0].revents != 0 && sources[1].revents == 0;
}

// Reads a request such as "CONNECT n2:3345 HTTP/1.1", and returns its target. The client sends nothing after the
// headers until it has the response.
std::optional<config::Endpoint> read_target(int client, int stop) {
  constexpr std::string_view kMethod = "CONNECT ";
  std::array<char, 2'048> bytes{};
  std::string_view head;
  while (!head.ends_with("\r\n\r\n")) {
    if (!await_input(client, stop, kPatience_ms)) return std::nullopt;
    const ssize_t size = ::recv(client, bytes.data() + head.size(), bytes.size() - head.size(), MSG_DONTWAIT);
    if (size <= 0) return std::nullopt;
    head = {bytes.data(), head.size() + static_cast<std::size_t>(size)};
  }
  if (!head.starts_with(kMethod)) return std::nullopt;
  head.remove_prefix(kMethod.size());
  return config::parse_endpoint(head.substr(0, head.find(' ')));
}

// One direction of a proxy tunnel. It reads again only after forwarding all buffered bytes.
class Flow {
 public:
  Flow(int from, int to) : from_(from), to_(to) {}

  pollfd awaited() const { return rest_.empty() ? pollfd{from_, POLLIN, 0} : pollfd{to_, POLLOUT, 0}; }

  // Forwards what it can without blocking. Returns false once either socket has closed or failed.
  bool advance() {
    if (rest_.empty()) {
      const ssize_t size = ::recv(from_, bytes_.data(), bytes_.size(), MSG_DONTWAIT);
      if (size <= 0) return size < 0 && errno == EAGAIN;
      rest_ = {bytes_.data(), static_cast<std::size_t>(size)};
    }
    const ssize_t size = ::send(to_, rest_.data(), rest_.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (size < 0) return errno == EAGAIN;
    rest_.remove_prefix(static_cast<std::size_t>(size));
    return true;
  }

 private:
  const int from_, to_;
  std::vector<char> bytes_ = std::vector<char>(64 << 10);
  std::string_view rest_;
};

void pass_both_ways(int client, int peer, int stop) {
  Flow out(client, peer), in(peer, client);
  for (;;) {
    std::array<pollfd, 3> sources{{out.awaited(), in.awaited(), {stop, POLLIN, 0}}};
    if (::poll(sources.data(), sources.size(), -1) < 0 && errno != EINTR) return;
    if (sources[0].revents != 0 && !out.advance()) return;
    if (sources[1].revents != 0 && !in.advance()) return;
    if (sources[2].revents != 0) return;
  }
}

}  // namespace

PeerProxy::PeerProxy()
    : listener_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)), stop_(::eventfd(0, EFD_CLOEXEC)) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  auto* const name = reinterpret_cast<sockaddr*>(&address);
  if (!listener_ || !stop_ || ::bind(*listener_, name, size) != 0 || ::listen(*listener_, SOMAXCONN) != 0 ||
      ::getsockname(*listener_, name, &size) != 0)
    throw Refusal(std::string("The proxy for etcd cannot listen on loopback: ") + std::strerror(errno) + ".");
  port_ = ntohs(address.sin_port);
  const Descriptor self(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const bool is_connected = ::connect(*self, name, size) == 0 && await_input(*listener_, *stop_, kPatience_ms);
  if (!is_connected || !net::owner_of_client(*Descriptor(::accept4(*listener_, nullptr, nullptr, SOCK_CLOEXEC))))
    throw Refusal("The kernel does not report who connects to the proxy for etcd. Load its module tcp_diag.");
  thread_ = std::jthread([this] { accept_clients(); });
}

PeerProxy::~PeerProxy() { ::eventfd_write(*stop_, 1); }

void PeerProxy::accept_clients() {
  constexpr std::chrono::milliseconds kWithoutResources{100};
  while (await_input(*listener_, *stop_, -1)) {
    tunnels_.remove_if([](const Tunnel& each) { return each.has_ended.load(); });
    Descriptor client(::accept4(*listener_, nullptr, nullptr, SOCK_CLOEXEC));
    if (!client) std::this_thread::sleep_for(kWithoutResources);
    if (!client || net::owner_of_client(*client) != ::geteuid()) continue;
    Tunnel& tunnel = tunnels_.emplace_back();
    try {
      tunnel.thread = std::jthread([this, &tunnel, client = std::move(client)] {
        try {
          serve(*client);
        } catch (const std::exception&) {  // drop the tunnel; etcd reconnects
        }
        tunnel.has_ended = true;
      });
    } catch (const std::system_error&) {
      tunnel.has_ended = true;
    }
  }
}

void PeerProxy::serve(int client) const {
  const auto target = read_target(client, *stop_);
  if (!target) return;
  net::HttpConnection peer({target->host, target->port});
  const bool is_reached = static_cast<bool>(peer.connect(net::Clock::now() + kToReachPeer));
  const std::string_view answer =
      is_reached ? "HTTP/1.1 200 OK\r\n\r\n" : "HTTP/1.1 502 The peer is unreachable\r\n\r\n";
  const int on = 1;
  ::setsockopt(client, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  ::send(client, answer.data(), answer.size(), MSG_NOSIGNAL);
  if (is_reached) pass_both_ways(client, peer.descriptor(), *stop_);
}

}  // namespace clus::node
