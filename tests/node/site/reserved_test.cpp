#include "node/site/reserved.hpp"

#include <gtest/gtest.h>

namespace clus::node {
namespace {

TEST(Reserved, are_the_names_of_machines_and_those_by_which_they_are_reached) {
  const runner::Reserved reserved = reserved_in({.machines = {{.name = "a", .host = "web1"},
                                                              {.name = "b", .host = "web2.example.org"},
                                                              {.name = "c", .host = "10.0.0.3"}}});
  EXPECT_EQ(reserved.names, (std::vector<std::string>{"a", "web1", "b", "web2", "c"}));
  EXPECT_EQ(reserved.addresses, std::vector{*runner::Ip::parse("10.0.0.3")});
}

}  // namespace
}  // namespace clus::node
