#include "node/site/voters.hpp"

#include <gtest/gtest.h>

#include "node/refusal.hpp"

namespace clus::node {
namespace {

TEST(Voters, send_a_recovery_to_the_newest) {
  EXPECT_TRUE(require_newest(7, {{"n2", 7}, {"n3", 6}}).empty());
  try {
    require_newest(7, {{"n2", 8}, {"n3", 9}, {"n4", std::nullopt}});
    ADD_FAILURE();
  } catch (const Refusal& refusal) {
    EXPECT_TRUE(std::string(refusal.what()).starts_with("The voter n3 "));
  }
}

TEST(Voters, are_not_compared_when_one_does_not_say_how_far_it_is) {
  EXPECT_NE(require_newest(std::nullopt, {{"n2", 8}}).at(0).find("n2, because etcd does not answer here"),
            std::string::npos);
  EXPECT_NE(require_newest(8, {{"n2", std::nullopt}}).at(0).find("does not answer there"), std::string::npos);
}

}  // namespace
}  // namespace clus::node
