#include "model/state/objects/status.hpp"

#include "../../fixture.hpp"
#include "model/state/refusals.hpp"

namespace clus::model::test {
namespace {

using S = ResourceState;

struct StatusRow {
  const char* name;
  std::vector<ResourceState> resources;
  GroupState state;
  std::size_t providers = 0;  // so many of the first resources are needed by others
};
void PrintTo(const StatusRow& row, std::ostream* out) { *out << row.name; }

class StateOfGroup : public testing::TestWithParam<StatusRow> {};

const StatusRow kStatusRows[] = {
    {"empty_is_offline", {}, GroupState::Offline},
    {"all_online_is_online", {S::Online, S::Online}, GroupState::Online},
    {"all_offline_is_offline", {S::Offline, S::Offline}, GroupState::Offline},
    {"some_online_is_partial", {S::Online, S::Offline}, GroupState::PartialOnline},
    {"one_failed_is_failed", {S::Online, S::Failed, S::Offline}, GroupState::Failed},
    {"failed_outweighs_pending", {S::OnlinePending, S::Failed}, GroupState::Failed},
    {"coming_online_is_pending", {S::Online, S::OnlinePending}, GroupState::Pending},
    {"going_offline_is_pending", {S::Offline, S::OfflinePending}, GroupState::Pending},
    {"offline_provider_does_not_count", {S::Offline, S::Online, S::Online}, GroupState::Online, 2},
    {"online_provider_does_not_count", {S::Online, S::Offline}, GroupState::Offline, 1},
    {"some_top_level_online_is_partial", {S::Online, S::Online, S::Offline}, GroupState::PartialOnline, 1},
    {"failed_provider_is_failed", {S::Failed, S::Online, S::Online}, GroupState::Failed, 2},
    {"pending_provider_is_pending", {S::OnlinePending, S::Online, S::Online}, GroupState::Pending, 2},
};

TEST_P(StateOfGroup, follows_from_its_resources) {
  const StatusRow& row = GetParam();
  const auto top_level = [&] {
    return ResourceStates(row.resources.begin() + static_cast<std::ptrdiff_t>(row.providers), row.resources.end());
  };
  EXPECT_EQ(group_state(row.resources, top_level), row.state);
}
INSTANTIATE_TEST_SUITE_P(rows, StateOfGroup, testing::ValuesIn(kStatusRows),
                         [](const auto& row) { return std::string(row.param.name); });

class StatusTest : public ModelTest {
 protected:
  // Its nodes as given; the name resource fails unless said otherwise.
  Plan cluster(const std::vector<NodeState>& nodes, Error name_status = Error::None) {
    Plan plan = plan_of("C1", {"N1", "N2"}, {v4("10.0.0.10", "10.0.0.0")});
    std::vector<PlannedMember> members;
    for (std::size_t i = 0; i < nodes.size(); ++i) members.push_back({i, nodes[i], 0});
    EXPECT_TRUE(reserve(context_, plan));
    EXPECT_TRUE(form(context_, plan, members));
    EXPECT_TRUE(complete(failing("Cluster Name", name_status), plan, members));
    return plan;
  }
  std::string interface_of(const Plan& plan, std::size_t node) { return plan.interface_ids[node]; }
};

TEST_F(StatusTest, core_group_is_online_on_the_first_node_that_is_up) {
  const Plan plan = cluster({NodeState::Down, NodeState::Up});
  const auto status = group_status(context_, plan.cluster_id, plan.core_group_id);
  ASSERT_TRUE(status);
  EXPECT_EQ(status->state, GroupState::Online);
  EXPECT_EQ(status->owner, "N2");
}

TEST_F(StatusTest, group_with_a_failed_resource_has_failed) {
  const Plan plan = cluster({NodeState::Up, NodeState::Up}, Error::ResourceNotFound);
  EXPECT_EQ(group_status(context_, plan.cluster_id, plan.core_group_id)->state, GroupState::Failed);
}

TEST_F(StatusTest, empty_group_is_offline) {
  const Plan plan = cluster({NodeState::Up, NodeState::Up});
  EXPECT_EQ(group_status(context_, plan.cluster_id, plan.storage_group_id)->state, GroupState::Offline);
}

TEST_F(StatusTest, resource_is_where_its_group_is) {
  const Plan plan = cluster({NodeState::Up, NodeState::Up}, Error::ResourceNotFound);
  const auto address = resource_status(context_, plan.cluster_id, plan.address_ids[0]);
  ASSERT_TRUE(address);
  EXPECT_EQ(address->state, ResourceState::Online);
  EXPECT_EQ(address->owner, "N1");
  EXPECT_EQ(address->group, kCoreGroup);
  EXPECT_EQ(resource_status(context_, plan.cluster_id, plan.name_resource_id)->state, ResourceState::Failed);
}

TEST_F(StatusTest, interface_is_as_its_node) {
  const Plan plan = cluster({NodeState::Up, NodeState::Down});
  EXPECT_EQ(*interface_status(context_, plan.cluster_id, interface_of(plan, 0)), NetworkState::Up);
  EXPECT_EQ(*interface_status(context_, plan.cluster_id, interface_of(plan, 1)), NetworkState::Unavailable);
}

TEST_F(StatusTest, network_is_up_while_one_node_is) {
  const Plan plan = cluster({NodeState::Up, NodeState::Down});
  EXPECT_EQ(*network_status(context_, plan.cluster_id, plan.networks[0].id), NetworkState::Up);
}

TEST_F(StatusTest, what_is_not_there_says_so) {
  const Plan plan = cluster({NodeState::Up, NodeState::Up});
  EXPECT_EQ(group_status(context_, plan.cluster_id, "no").error(), refusal::kGroupGone);
  EXPECT_EQ(resource_status(context_, plan.cluster_id, "no").error(), refusal::kResourceGone);
  EXPECT_EQ(interface_status(context_, plan.cluster_id, "no").error(), Error::InterfaceNotFound);
  EXPECT_EQ(network_status(context_, plan.cluster_id, "no").error(), refusal::kNetworkGone);
}

}  // namespace
}  // namespace clus::model::test
