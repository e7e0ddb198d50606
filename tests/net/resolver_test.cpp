// Names with two addresses. This program answers its own look-ups of *.two.test, with addresses on loopback.
#include <dlfcn.h>
#include <gtest/gtest.h>
#include <netdb.h>
#include <poll.h>
#include <unistd.h>

#include "../loopback.hpp"
#include "site.hpp"

extern "C" int getaddrinfo(const char* name, const char* service, const addrinfo* hints, addrinfo** found) {
  const auto real = reinterpret_cast<decltype(&getaddrinfo)>(::dlsym(RTLD_NEXT, "getaddrinfo"));
  if (name == nullptr || !std::string_view(name).ends_with(".two.test")) return real(name, service, hints, found);
  const int error = real("127.0.0.2", service, hints, found);
  return error != 0 ? error : real("127.0.0.1", service, hints, &(*found)->ai_next);
}

namespace clus::net {
namespace {

class TwoAddresses : public testing::Test {
 protected:
  TwoAddresses() {
    first_name_ = clus::test::loopback(port_);
    first_name_.sin_addr.s_addr = ::htonl(INADDR_LOOPBACK + 1);
    EXPECT_EQ(::bind(first_, reinterpret_cast<const sockaddr*>(&first_name_), sizeof first_name_), 0);
  }
  ~TwoAddresses() override {
    for (const int socket : {first_, second_, filler_}) ::close(socket);
  }

  // A listener whose queue is full drops what comes, like a firewall.
  void silence_first() const {
    ASSERT_EQ(::listen(first_, 0), 0);
    ASSERT_EQ(::connect(filler_, reinterpret_cast<const sockaddr*>(&first_name_), sizeof first_name_), 0);
    pollfd queued{first_, POLLIN, 0};
    ASSERT_EQ(::poll(&queued, 1, 60'000), 1);
  }

  // Returns the last number of the address that answers; 0: none does.
  unsigned reach(const std::string& name) const {
    HttpConnection connection({name, port_});
    if (!connection.connect(test::soon())) return 0;
    sockaddr_in peer{};
    socklen_t size = sizeof peer;
    ::getpeername(connection.descriptor(), reinterpret_cast<sockaddr*>(&peer), &size);
    return ::ntohl(peer.sin_addr.s_addr) % 256;
  }

  std::uint16_t port_ = 0;
  const int second_ = clus::test::loopback_socket(port_);
  const int first_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int filler_ = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in first_name_{};
};

TEST_F(TwoAddresses, are_tried_in_their_order) {
  ::listen(first_, 4);
  ::listen(second_, 4);
  EXPECT_EQ(reach("order.two.test"), 2u);
}

TEST_F(TwoAddresses, lead_to_the_second_when_the_first_is_silent) {
  silence_first();
  ::listen(second_, 4);
  EXPECT_EQ(reach("silent.two.test"), 1u);
}

TEST_F(TwoAddresses, begin_with_the_one_that_worked_until_that_fails) {
  ::listen(second_, 4);
  EXPECT_EQ(reach("kept.two.test"), 1u);
  ::listen(first_, 4);
  EXPECT_EQ(reach("kept.two.test"), 1u);
  ::shutdown(second_, SHUT_RDWR);
  EXPECT_EQ(reach("kept.two.test"), 2u);
}

TEST_F(TwoAddresses, that_refuse_are_nobody_and_a_silent_one_is_late) {
  HttpConnection connection({"none.two.test", port_});
  EXPECT_EQ(connection.connect(test::soon()).error(), Error::HostNodeNotAvailable);
  silence_first();
  EXPECT_EQ(connection.connect(Clock::now() + std::chrono::milliseconds(50)).error(), Error::WaitTimeout);
}

}  // namespace
}  // namespace clus::net
