#include "node/site/peer_proxy.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>

#include <optional>

#include "../../loopback.hpp"
#include "net/fallbacks.hpp"

namespace clus::node {
namespace {

class PeerProxies : public testing::Test {
 protected:
  PeerProxies() { ::listen(*peer_, 4); }
  ~PeerProxies() override { net::set_fallbacks({}); }

  // Returns the first bytes of the answer; none if the proxy hangs up.
  std::string ask(const std::string& request) {
    const sockaddr_in proxy = clus::test::loopback(proxy_->port());
    EXPECT_EQ(::connect(*client_, reinterpret_cast<const sockaddr*>(&proxy), sizeof proxy), 0);
    ::send(*client_, request.data(), request.size(), MSG_NOSIGNAL);
    return receive(*client_, 100, 0);
  }
  std::string ask_for_tunnel(const std::string& host) {
    return ask("CONNECT " + host + ':' + std::to_string(port_) + " HTTP/1.1\r\nHost: any\r\n\r\n");
  }

  static std::string receive(int socket, std::size_t most, int flags = MSG_WAITALL) {
    std::string bytes(most, '\0');
    bytes.resize(static_cast<std::size_t>(std::max<ssize_t>(0, ::recv(socket, bytes.data(), most, flags))));
    return bytes;
  }

  std::uint16_t port_ = 0;
  const Descriptor peer_{clus::test::loopback_socket(port_)};
  const Descriptor client_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  std::optional<PeerProxy> proxy_{std::in_place};
};

TEST_F(PeerProxies, pass_more_than_their_buffers_hold_and_then_the_end) {
  ASSERT_EQ(ask_for_tunnel("127.0.0.1"), "HTTP/1.1 200 OK\r\n\r\n");
  std::string large(16 << 20, ' ');
  for (std::size_t i = 0; i < large.size(); ++i) large[i] = static_cast<char>(i % 251);
  const std::jthread echo([&] {
    const Descriptor accepted(::accept(*peer_, nullptr, nullptr));
    const std::string got = receive(*accepted, large.size());
    ::send(*accepted, got.data(), got.size(), MSG_NOSIGNAL);
  });
  ::send(*client_, large.data(), large.size(), MSG_NOSIGNAL);
  EXPECT_TRUE(receive(*client_, large.size() + 1) == large);
}

TEST_F(PeerProxies, reach_a_peer_at_its_fallback_address) {
  net::set_fallbacks({{"127.0.0.2", {"127.0.0.1"}}});
  EXPECT_TRUE(ask_for_tunnel("127.0.0.2").starts_with("HTTP/1.1 200 "));
}

TEST_F(PeerProxies, say_that_a_peer_is_unreachable) {
  EXPECT_TRUE(ask_for_tunnel("127.0.0.2").starts_with("HTTP/1.1 502 "));
}

TEST_F(PeerProxies, hang_up_on_other_requests) { EXPECT_EQ(ask("GET / HTTP/1.1\r\n\r\n"), ""); }
TEST_F(PeerProxies, hang_up_on_endless_requests) { EXPECT_EQ(ask("CONNECT " + std::string(5'000, 'a')), ""); }

TEST_F(PeerProxies, end_their_tunnels_with_themselves) {
  ASSERT_TRUE(ask_for_tunnel("127.0.0.1").starts_with("HTTP/1.1 200 "));
  proxy_.reset();
  EXPECT_EQ(receive(*client_, 1), "");
}

}  // namespace
}  // namespace clus::node
