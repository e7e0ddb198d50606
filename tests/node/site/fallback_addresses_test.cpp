#include "node/site/fallback_addresses.hpp"

#include <gtest/gtest.h>

namespace clus::node {
namespace {

model::MachineAddress on_adapter(const std::string& adapter, const std::string& address) {
  return {adapter, *parse_ip(address), 24};
}

net::Fallbacks fallbacks_of_a(std::vector<model::MachineAddress> of_a, std::vector<model::MachineAddress> of_b,
                              const net::Fallbacks& before = {}) {
  const Machine a{.name = "a", .host = "a.example.org"}, b{.name = "b", .host = "b.example.org"};
  return fallbacks_among({.self = a, .roster = {.machines = {a, b}}}, {{"a", std::move(of_a)}, {"b", std::move(of_b)}},
                         before);
}

TEST(FallbackAddresses, are_those_in_the_subnets_that_two_machines_share) {
  EXPECT_EQ(
      fallbacks_of_a({on_adapter("eth0", "10.0.0.1"), on_adapter("eth1", "10.0.1.1")},
                     {on_adapter("eth0", "10.0.0.2"), on_adapter("eth1", "10.0.1.2"), on_adapter("eth2", "10.0.2.2")}),
      (net::Fallbacks{{"b.example.org", {"10.0.0.2", "10.0.1.2"}}}));
}

TEST(FallbackAddresses, stay_when_the_other_adapter_loses_its_address) {
  EXPECT_EQ(fallbacks_of_a({on_adapter("eth1", "10.0.1.1")}, {on_adapter("eth1", "10.0.1.2")},
                           {{"b.example.org", {"10.0.0.2", "10.0.1.2"}}}),
            (net::Fallbacks{{"b.example.org", {"10.0.1.2"}}}));
}

TEST(FallbackAddresses, do_not_exist_for_one_adapter_beside_a_container_bridge) {
  EXPECT_EQ(fallbacks_of_a({on_adapter("eth0", "10.0.0.1"), on_adapter("docker0", "172.17.0.1")},
                           {on_adapter("eth0", "10.0.0.2"), on_adapter("docker0", "172.17.0.1")}),
            net::Fallbacks{});
}

}  // namespace
}  // namespace clus::node
