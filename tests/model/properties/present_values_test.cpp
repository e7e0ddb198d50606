// Properties that tell how a node or a group is, and whose value nobody has stored.
#include "../fixture.hpp"
#include "failover/world.hpp"
#include "model/groups/groups.hpp"
#include "model/properties/properties.hpp"
#include "model/resources/resources.hpp"

namespace clus::model::test {
namespace {

class PresentValue : public ModelTest {
 protected:
  PresentValue() {
    cluster_ = make(plan_of("C1", {"N1", "N2", "N3"})).cluster_id;
    group_ = *create_group(slow(), cluster_, "Web", 9'999, 1);
    EXPECT_TRUE(static_cast<bool>(create_resource(context_, cluster_, group_, "App", "Generic Service", false)));
  }
  Context slow() { return {store_, random_, clock_, &slow_}; }
  Status pass(Millis ms) {
    clock_.now_ms += ms;
    return settle(slow(), cluster_, 1'000, [](const std::string&) { return Error::None; });
  }

  std::uint32_t value(ObjectKind kind, const std::string& id, const std::string& name, bool read_only) {
    const auto all = read_properties(slow(), cluster_, {kind, id}, {true, read_only});
    EXPECT_EQ(all.error(), Error::None);
    for (const ListedProperty& each : *all) {
      if (each.name != name) continue;
      std::uint32_t number = 0;
      for (std::size_t i = 4; i-- > 0;) number = number << 8 | static_cast<unsigned char>(each.values[0].data[i]);
      return number;
    }
    ADD_FAILURE() << "no " << name;
    return 0;
  }
  std::uint32_t of_node(const std::string& name) { return value(ObjectKind::Node, "1", name, true); }
  std::uint32_t default_owner() { return value(ObjectKind::Group, group_, "DefaultOwner", false); }

  const faults::Simulation slow_{.stop_ms = 50};
  std::string cluster_, group_;
};

TEST_F(PresentValue, of_a_node_tells_of_its_drain) {
  constexpr std::uint32_t kInProgress = 4, kCompleted = 8, kNone = 0xFFFF'FFFF;
  ASSERT_EQ(online_group(slow(), cluster_, group_, {}).error(), Error::None);
  EXPECT_EQ(of_node("StatusInformation"), 0u);
  ASSERT_EQ(pause_node(slow(), cluster_, 1, {true, 2}).error(), Error::IoPending);
  EXPECT_EQ(of_node("StatusInformation"), kInProgress);
  EXPECT_EQ(of_node("NodeDrainTarget"), 2u);
  EXPECT_EQ(pause_node(slow(), cluster_, 1, {true, 2}).error(), Error::DrainInProgress);
  ASSERT_TRUE(static_cast<bool>(pass(50)));
  EXPECT_EQ(of_node("StatusInformation"), kCompleted);
  EXPECT_EQ(of_node("NodeDrainTarget"), kNone);
  ASSERT_EQ(resume_node(slow(), cluster_, 1).error(), Error::None);
  EXPECT_EQ(of_node("StatusInformation"), 0u);
}

TEST_F(PresentValue, of_a_drain_without_a_target_names_none) {
  ASSERT_EQ(online_group(slow(), cluster_, group_, {}).error(), Error::None);
  ASSERT_EQ(pause_node(slow(), cluster_, 1, {true, 0}).error(), Error::IoPending);
  EXPECT_EQ(of_node("NodeDrainTarget"), 0xFFFF'FFFFu);
}

TEST_F(PresentValue, default_owner_is_where_a_group_was_last_started_or_sent) {
  EXPECT_EQ(default_owner(), 1u);
  ASSERT_EQ(move_group(slow(), cluster_, group_, {2}).error(), Error::None);
  EXPECT_EQ(default_owner(), 2u);
  ASSERT_EQ(take_nodes_down(slow(), cluster_, {2}).error(), Error::None);
  EXPECT_EQ(default_owner(), 2u) << "it is offline, and nobody has sent it away";
  ASSERT_EQ(online_group(slow(), cluster_, group_, {3}).error(), Error::None);
  EXPECT_EQ(default_owner(), 3u);
}

TEST_F(PresentValue, default_owner_is_what_a_program_says_until_the_group_starts_elsewhere) {
  Record record;
  record.set_number("DefaultOwner", 3);
  const ListedProperty three{"DefaultOwner", {listed_value(record.values.front(), Format::Number)}};
  ASSERT_EQ(set_properties(slow(), cluster_, {ObjectKind::Group, group_}, true, {three}, false).error(), Error::None);
  EXPECT_EQ(default_owner(), 3u);
  ASSERT_EQ(move_group(slow(), cluster_, group_, {2}).error(), Error::None);
  EXPECT_EQ(default_owner(), 2u);
}

}  // namespace
}  // namespace clus::model::test
