// What is under way goes on when the clock of the machine is set back.
#include "../fixture.hpp"
#include "model/groups/groups.hpp"
#include "model/resources/resources.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model::test {
namespace {

class ClockSetBack : public ModelTest {
 protected:
  static constexpr Millis kHour = 3'600'000;

  ClockSetBack() {
    clock_.now_ms = 2 * kHour;
    cluster_ = make(plan_of("C1", {"N1", "N2"})).cluster_id;
    group_ = *create_group(slow(), cluster_, "Web", 9'999, 1);
    EXPECT_TRUE(static_cast<bool>(create_resource(context_, cluster_, group_, "App", "Generic Service", false)));
  }
  Context slow() { return {store_, random_, clock_, &slow_}; }
  GroupState state_after(Millis ms) {
    clock_.now_ms += ms;
    EXPECT_TRUE(static_cast<bool>(settle(slow(), cluster_, 1'000, [](const std::string&) { return Error::None; })));
    return group_status(slow(), cluster_, group_)->state;
  }

  const faults::Simulation slow_{.start_ms = 50};
  std::string cluster_, group_;
};

TEST_F(ClockSetBack, group_comes_online_after_the_time_that_was_left) {
  ASSERT_EQ(online_group(slow(), cluster_, group_, {}).error(), Error::IoPending);
  EXPECT_EQ(state_after(-kHour), GroupState::Pending);
  EXPECT_EQ(state_after(49), GroupState::Pending);
  EXPECT_EQ(state_after(1), GroupState::Online);
}

TEST_F(ClockSetBack, step_of_less_than_a_second_is_waited_for) {
  ASSERT_EQ(online_group(slow(), cluster_, group_, {}).error(), Error::IoPending);
  EXPECT_EQ(state_after(-900), GroupState::Pending);
  EXPECT_EQ(state_after(949), GroupState::Pending);
  EXPECT_EQ(state_after(1), GroupState::Online);
}

TEST_F(ClockSetBack, is_followed_once) {
  ASSERT_EQ(online_group(slow(), cluster_, group_, {}).error(), Error::IoPending);
  EXPECT_EQ(state_after(-kHour), GroupState::Pending);
  const auto before = inner().change_count();
  EXPECT_EQ(state_after(0), GroupState::Pending);
  EXPECT_EQ(inner().change_count(), before);
}

}  // namespace
}  // namespace clus::model::test
