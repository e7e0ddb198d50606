#include <future>
#include <thread>

#include "listener.hpp"
#include "runner/network/lifetime.hpp"
#include "runner/network/netlink.hpp"
#include "runner/network/network.hpp"
#include "two_machines.hpp"

namespace clus::runner {
namespace {

using network::boot_time_ms;
using namespace std::chrono_literals;

constexpr Millis kLongHold_ms = 600'000;

bool has_words(const std::string& text, const std::string& words) { return text.find(words) != std::string::npos; }

// The parameter is what the addresses of the subnet begin with.
class Address : public TwoMachines, public testing::WithParamInterface<std::string> {
 protected:
  void SetUp() override {
    TwoMachines::SetUp();
    if (IsSkipped() || HasFailure()) return;
    network_ = open_network("/nonexistent");
    network_->prolong(boot_time_ms() + kLongHold_ms);
  }

  static bool is_v6() { return ip(host(1)).v6; }
  static std::string host(int number) { return GetParam() + std::to_string(number); }
  static std::uint8_t prefix() { return is_v6() ? 64 : 24; }
  static std::string on_link(int number) { return host(number) + '/' + std::to_string(prefix()) + " dev eth0"; }
  static std::string added(int number) { return "address add " + on_link(number) + (is_v6() ? " nodad" : ""); }
  static std::string shown(int number) { return here("address show to " + host(number)); }
  static int lifetime_s(int number) { return std::stoi(shown(number).substr(shown(number).find("valid_lft") + 9)); }

  static bool has(int number) {
    return std::ranges::count(network::Netlink().addresses(), ip(host(number)), &network::InterfaceAddress::address) >
           0;
  }

  std::unique_ptr<Driver> drive(int number, bool probes = false) {
    return network_->drive(AddressGrant{ip(host(number)), Subnet::of(ip(host(1)), prefix()), probes},
                           listener_.voice());
  }

  std::unique_ptr<Driver> started(int number) {
    auto driver = drive(number);
    EXPECT_EQ(driver->start({}).why, "");
    return driver;
  }

  void mislead_peer(int number) {
    peer("neighbour replace " + host(number) + " dev eth0 lladdr 02:00:00:00:00:99 nud stale");
  }
  bool peer_knows(int number) { return has_words(peer("neighbour show " + host(number)), "02:00:00:00:00:01"); }
  bool comes_to_hear(const std::string& words) {
    return eventually([&] { return listener_.heard() == words; });
  }

  Listener listener_;
  std::unique_ptr<Network> network_;
};

INSTANTIATE_TEST_SUITE_P(, Address, testing::Values("10.9.0.", "fd09::"),
                         [](const auto& row) { return row.index == 0 ? "v4" : "v6"; });

TEST_P(Address, IsThereFromStartToStop) {
  const auto driver = drive(50, true);
  ASSERT_EQ(driver->start({}), Outcome{});
  EXPECT_TRUE(has_words(shown(50), is_v6() ? "deprecated" : "secondary")) << shown(50);
  EXPECT_TRUE(eventually([] { return has_words(here("route get " + host(50)), "local"); }));
  EXPECT_TRUE(has_words(here("route get " + host(51)), "src " + host(1) + ' '));
  EXPECT_EQ(driver->check(Check::IsAlive, {}), Outcome{});
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_FALSE(has(50));
  EXPECT_TRUE(has(1));
  EXPECT_EQ(listener_.heard(), "");
}

TEST_P(Address, ThatAnotherMachineHasIsRefused) {
  peer(added(50));
  const auto driver = drive(50, true);
  const Outcome outcome = driver->start({});
  EXPECT_EQ(outcome.status, Error::AddressInUse);
  EXPECT_TRUE(has_words(outcome.why, "02:00:00:00:00:02")) << outcome.why;
  EXPECT_FALSE(has(50));
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_EQ(drive(50, false)->start({}), Outcome{});
}

TEST_P(Address, OfTheMachineItselfIsNeitherTakenNorRemoved) {
  const auto driver = drive(1);
  EXPECT_EQ(driver->start({}).status, Error::AddressInUse);
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_TRUE(has_words(shown(1), "valid_lft forever"));
}

TEST_P(Address, OfAnotherDriverIsNeitherTakenNorRemoved) {
  const auto first = started(50), second = drive(50);
  EXPECT_EQ(second->start({}).status, Error::AddressInUse);
  EXPECT_EQ(second->terminate({}), Outcome{});
  EXPECT_TRUE(has(50));
}

TEST_P(Address, NeedsOneOfTheMachinesOwnBesideIt) {
  const auto start = [&](const Ip& address, const Subnet& subnet) {
    return network_->drive(AddressGrant{address, subnet, false}, listener_.voice())->start({}).status;
  };
  const Subnet subnet = Subnet::of(ip(host(1)), prefix());
  EXPECT_EQ(start(ip(host(50)), Subnet::of(subnet.first, prefix() + 1U)), Error::NetworkNotFound);
  EXPECT_EQ(start(subnet.last().next(), subnet), Error::NetworkNotFound);
  EXPECT_EQ(start(subnet.first, subnet), Error::NetworkNotFound);
  here("address delete " + on_link(1));
  EXPECT_TRUE(has_words(drive(50)->start({}).why, "no address of its own in " + subnet.text()));
  EXPECT_FALSE(has(50));
}

TEST_P(Address, IsAnnouncedAgainAndAgainUntilItStops) {
  const auto driver = started(50);
  mislead_peer(50);
  EXPECT_TRUE(eventually([&] { return peer_knows(50); }));
  ASSERT_EQ(driver->stop({}), Outcome{});
  mislead_peer(50);
  std::this_thread::sleep_for(300ms);
  EXPECT_FALSE(peer_knows(50));
}

TEST_P(Address, IsNotAnnouncedAfterTheHoldTime) {
  const auto driver = started(50);
  network_->prolong(boot_time_ms());
  mislead_peer(50);
  std::this_thread::sleep_for(200ms);
  EXPECT_FALSE(peer_knows(50));
  network_->prolong(boot_time_ms() + kLongHold_ms);
  EXPECT_TRUE(eventually([&] { return peer_knows(50); }));
}

TEST_P(Address, HasALifetimeThatFollowsTheHoldTime) {
  const auto driver = started(50);
  EXPECT_LT(lifetime_s(50), 600);
  network_->prolong(boot_time_ms() + 2 * kLongHold_ms);
  EXPECT_GT(lifetime_s(50), 600);
  network_->prolong(boot_time_ms() + 100'000);
  EXPECT_LT(lifetime_s(50), 100);
  network_->prolong(boot_time_ms() + 1'999);
  EXPECT_FALSE(has(50));
  EXPECT_EQ(driver->check(Check::IsAlive, {}), Outcome{});
}

TEST_P(Address, WaitsForAHoldTimeThatIsLongEnough) {
  network_->prolong(boot_time_ms() + 1'999);
  const auto driver = drive(50), impatient = drive(51);
  std::stop_source source;
  auto start = std::async(std::launch::async, [&] { return driver->start({}); });
  auto given_up = std::async(std::launch::async, [&] { return impatient->start(source.get_token()); });
  EXPECT_EQ(start.wait_for(50ms), std::future_status::timeout);
  EXPECT_FALSE(has(50));
  source.request_stop();
  EXPECT_NE(given_up.get(), Outcome{});
  network_->prolong(boot_time_ms() + kLongHold_ms);
  EXPECT_EQ(start.get(), Outcome{});
  EXPECT_TRUE(has(50));
  EXPECT_FALSE(has(51));
}

TEST_P(Address, IsPutBack) {
  const auto driver = started(50);
  here("address delete " + on_link(50));
  EXPECT_TRUE(eventually([] { return has(50); }));
  EXPECT_EQ(listener_.heard(), "");
}

TEST_P(Address, StaysAwayAfterAStopAmidProlongations) {
  const std::jthread renewals([&](const std::stop_token& token) {
    for (Millis until_ms = boot_time_ms() + kLongHold_ms; !token.stop_requested(); std::this_thread::sleep_for(50us))
      network_->prolong(until_ms += 2'000);
  });
  for (int round = 0; round < 100; ++round) {
    ASSERT_EQ(started(50)->stop({}), Outcome{});
    ASSERT_FALSE(has(50));
  }
}

TEST_P(Address, FailsWithoutCarrier) {
  const auto driver = started(50);
  peer("link set eth0 down");
  EXPECT_TRUE(comes_to_hear("fails 5035"));
  network_->prolong(boot_time_ms() + 2 * kLongHold_ms);
  EXPECT_FALSE(has(50));
  EXPECT_EQ(driver->check(Check::LooksAlive, {}).status, from_win32(5035));
  EXPECT_EQ(driver->terminate({}), Outcome{});
  EXPECT_EQ(drive(50)->start({}).status, from_win32(5035));
}

TEST_P(Address, FailsWhenTheMachineLosesItsOwn) {
  for (const std::string promotes : {"0", "1"}) {
    output_of("echo " + promotes + " | tee /proc/sys/net/ipv4/conf/*/promote_secondaries");
    const auto driver = started(50);
    here("address delete " + on_link(1));
    EXPECT_TRUE(comes_to_hear(promotes == "0" ? "fails 5045" : "fails 5045, fails 5045"));
    network_->prolong(boot_time_ms() + 2 * kLongHold_ms);
    EXPECT_FALSE(has(50));
    here(added(1));
  }
}

TEST_P(Address, StepsBehindTheNextAddressOfTheMachine) {
  output_of("echo 1 >/proc/sys/net/ipv4/conf/eth0/promote_secondaries");
  const auto driver = started(50);
  here(added(3) + "\naddress delete " + on_link(1));
  EXPECT_TRUE(eventually([] { return has_words(shown(50), is_v6() ? "deprecated" : "secondary"); }));
  EXPECT_TRUE(has_words(here("route get " + host(51)), "src " + host(3) + ' '));
  EXPECT_EQ(driver->stop({}), Outcome{});
  EXPECT_TRUE(has(3));
  EXPECT_EQ(listener_.heard(), "");
}

TEST_P(Address, FailsAndTerminatesWhenItsInterfaceIsGone) {
  const auto driver = started(50);
  here("link delete eth0");
  EXPECT_TRUE(eventually([&] { return listener_.heard().starts_with("fails"); }));
  EXPECT_EQ(driver->terminate({}), Outcome{});
}

TEST_P(Address, OfAKilledRunnerIsRemovedByTheNext) {
  network_.reset();
  network::Netlink().add({.link = 7, .address = ip(host(50)), .prefix = prefix()}, 600);
  here(added(60) + " valid_lft 600 preferred_lft 600");
  network_ = open_network("/nonexistent");
  EXPECT_FALSE(has(50));
  EXPECT_TRUE(has(60));
}

using KernelsClock = TwoMachines;

TEST_F(KernelsClock, EndsAddressesThatNobodyProlongs) {
  network::Netlink netlink;
  const auto floating = [&] {
    return std::ranges::count(netlink.addresses(), true, &network::InterfaceAddress::is_floating);
  };
  netlink.add({.link = 7, .address = ip("10.9.0.50"), .prefix = 24}, 1);
  netlink.add({.link = 7, .address = ip("fd09::50"), .prefix = 64}, 1);
  EXPECT_TRUE(eventually([&] { return floating() == 0; }));
}

}  // namespace
}  // namespace clus::runner
