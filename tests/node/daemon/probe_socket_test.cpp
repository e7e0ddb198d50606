#include "node/daemon/probe_socket.hpp"

#include <gtest/gtest.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>

#include "../../loopback.hpp"

namespace clus::node {
namespace {

// The port is bound for TCP, and nobody listens there.
class ProbeSockets : public testing::Test {
 protected:
  static void await(int descriptor) {
    pollfd waiting{descriptor, POLLIN, 0};
    ASSERT_EQ(::poll(&waiting, 1, 120'000), 1);
  }
  static void take(ProbeSocket& socket) {
    await(socket.descriptor());
    socket.receive();
  }

  const IpAddress first_ = parse_ip("127.0.0.1").value(), second_ = parse_ip("127.0.0.2").value();
  std::uint16_t port_ = 0;
  const Descriptor reserved_{test::loopback_socket(port_)};
  ProbeSocket answerer_{first_, port_}, asker_{second_, 0};
};

TEST_F(ProbeSockets, only_a_known_machine_gets_a_reply) {
  asker_.begin_round({{first_, {port_}}});
  take(answerer_);
  answerer_.begin_round({{second_, {.takes_udp = false, .takes_tcp = false}}});
  asker_.begin_round({{first_, {port_}}});
  take(answerer_);
  await(asker_.descriptor());
  std::array<char, 64> bytes{};
  EXPECT_EQ(::recv(asker_.descriptor(), bytes.data(), bytes.size(), 0), 16);
  EXPECT_EQ(::recv(asker_.descriptor(), bytes.data(), bytes.size(), 0), -1);
}

TEST_F(ProbeSockets, a_reply_counts_only_with_a_recent_token) {
  const ProbeTargets targets{{first_, {.port = port_, .takes_tcp = false}}};
  answerer_.begin_round({{second_, {.takes_udp = false, .takes_tcp = false}}});
  asker_.begin_round(targets);
  take(answerer_);
  asker_.begin_round(targets);
  asker_.begin_round(targets);
  take(asker_);
  EXPECT_EQ(asker_.take_answer(first_), ProbeAnswer::None);
  take(answerer_);
  take(asker_);
  EXPECT_EQ(asker_.take_answer(first_), ProbeAnswer::Udp);
}

TEST_F(ProbeSockets, the_kernel_answers_for_a_daemon_that_does_not) {
  asker_.begin_round({{first_, {port_}}});
  EXPECT_EQ(asker_.take_answer(first_), ProbeAnswer::None);
  asker_.begin_round({{first_, {port_}}});
  ProbeAnswer answer = ProbeAnswer::None;
  for (int tries = 0; tries < 12'000 && answer == ProbeAnswer::None; ++tries, ::poll(nullptr, 0, 10))
    answer = asker_.take_answer(first_);
  EXPECT_EQ(answer, ProbeAnswer::Refused);
}

}  // namespace
}  // namespace clus::node
