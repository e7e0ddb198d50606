#include "runner/network/interfaces.hpp"

#include <sys/syscall.h>
#include <unistd.h>

#include <thread>

#include "runner/network/netlink.hpp"
#include "two_machines.hpp"

namespace clus::runner {
namespace {

using Interfaces = TwoMachines;

std::string listed_interfaces() {
  const std::vector<Interface> all = *read_interfaces();
  std::string text;
  for (const Interface& one : all)
    text += one.name + ' ' + one.address.text() + ' ' + one.subnet.text() + (one.has_carrier ? "\n" : " cut\n");
  return text;
}

constexpr char kPluggedIn[] = "eth0 10.9.0.1 10.9.0.0/24\neth0 fd09::1 fd09::/64\n";

TEST_F(Interfaces, AreReadWithoutPrivilege) {
  std::thread([] {
    ASSERT_EQ(::syscall(SYS_setresuid, 65534, 65534, 65534), 0);  // of this thread alone
    EXPECT_EQ(listed_interfaces(), kPluggedIn);
    EXPECT_TRUE(read_gateways());
  }).join();
}

TEST_F(Interfaces, LeaveOutLoopbackLinkLocalAndFloatingAddresses) {
  here("address add 10.8.0.1/32 dev lo\naddress add 169.254.3.3/16 dev eth0\naddress add fe80::5/64 dev eth0");
  network::Netlink().add({.link = 7, .address = ip("10.9.0.50"), .prefix = 24}, 100);
  network::Netlink().add({.link = 7, .address = ip("fd09::50"), .prefix = 64}, 100);
  EXPECT_EQ(listed_interfaces(), kPluggedIn);
}

TEST_F(Interfaces, HaveLeasedAddressesButNotTheirTemporaryOnes) {
  output_of("echo 2 >/proc/sys/net/ipv6/conf/eth0/use_tempaddr");
  here(
      "address add 10.7.0.9/16 dev eth0 valid_lft 100 preferred_lft 100 metric 100 noprefixroute\n"
      "address add 10.7.0.3/16 dev eth0\n"
      "address add fd07::9/64 dev eth0 valid_lft 900 preferred_lft 900 mngtmpaddr nodad");
  ASSERT_NE(here("address show temporary"), "");
  EXPECT_EQ(listed_interfaces(),
            "eth0 10.7.0.9 10.7.0.0/16\neth0 10.9.0.1 10.9.0.0/24\neth0 10.7.0.3 10.7.0.0/16\n"
            "eth0 fd07::9 fd07::/64\neth0 fd09::1 fd09::/64\n");
}

TEST_F(Interfaces, SayWhenTheCarrierIsLost) {
  peer("link set eth0 down");
  EXPECT_EQ(listed_interfaces(), "eth0 10.9.0.1 10.9.0.0/24 cut\neth0 fd09::1 fd09::/64 cut\n");
}

TEST_F(Interfaces, AreNewsWhenTheyGainAnAddressThatIsNotFloating) {
  network::LinkNews news;
  const auto has_news = [&] { return news.take([](int link) { return link == 7; }); };
  network::Netlink().add({.link = 7, .address = ip("10.9.0.50"), .prefix = 24}, 100);
  EXPECT_FALSE(has_news());
  here("address add 10.7.0.9/16 dev eth0");
  EXPECT_TRUE(has_news());
  here("address add 10.6.0.9/16 dev eth0 metric 100");
  EXPECT_TRUE(has_news());
}

TEST_F(Interfaces, AreAllReadWhenTheyFillSeveralAnswers) {
  std::string commands;
  for (int at = 0; at < 600; ++at)
    commands += "address add 10.6." + std::to_string(at / 200) + '.' + std::to_string(at % 200 + 1) + "/16 dev eth0\n";
  here(commands);
  EXPECT_EQ(read_interfaces()->size(), 602U);
}

TEST_F(Interfaces, GatewaysAreThoseOfAllRoutes) {
  EXPECT_TRUE(read_gateways()->empty());
  here(
      "route add default via 10.9.0.254\nroute add 10.1.0.0/16 via 10.9.0.254\nroute add default via 10.9.0.9 table 5\n"
      "route add 10.2.0.0/16 nexthop via 10.9.0.11 nexthop via 10.9.0.12\n"
      "route add 10.3.0.0/16 via inet6 fd09::7\nroute add ::/0 via fd09::fe");
  EXPECT_EQ(*read_gateways(), (std::vector{ip("10.9.0.9"), ip("10.9.0.11"), ip("10.9.0.12"), ip("10.9.0.254"),
                                           ip("fd09::7"), ip("fd09::fe")}));
}

}  // namespace
}  // namespace clus::runner
