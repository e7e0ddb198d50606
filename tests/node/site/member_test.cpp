#include "node/site/member.hpp"

#include <gtest/gtest.h>
#include <sys/prctl.h>

#include "node/host/process.hpp"

namespace clus::node {
namespace {

TEST(MemberTest, only_the_member_gets_lax_timers) {
  const int own = ::prctl(PR_GET_TIMERSLACK);
  Member member({"cat", "/proc/self/timerslack_ns"});
  ASSERT_TRUE(soon(std::chrono::minutes(1), [&] { return member.has_ended(); }));
  EXPECT_EQ(member.ending().last_words, "1000000");
  EXPECT_EQ(::prctl(PR_GET_TIMERSLACK), own);
}

}  // namespace
}  // namespace clus::node
