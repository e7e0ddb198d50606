#include "model/groups/owners.hpp"

#include "../fixture.hpp"
#include "model/cluster/outage.hpp"
#include "model/groups/groups.hpp"
#include "model/state/refusals.hpp"
#include "model/state/objects/status.hpp"

namespace clus::model {
namespace {

using Names = std::vector<std::string>;

class Owners : public test::ModelTest {
 protected:
  void SetUp() override { plan_ = make(plan_of("CL", {"N1", "N2", "N3"}, {test::v4("10.0.0.9", "10.0.0.0")})); }

  Names preferred() { return list("Groups\\" + plan_.core_group_id, "PreferredOwners"); }
  Names possible() { return list("Resources\\" + plan_.address_ids[0], "PossibleOwners"); }
  Names list(const std::string& path, const char* value) {
    return read(keys::reg(plan_.cluster_id, path))->list(value);
  }
  Status prefer(const std::vector<std::uint32_t>& nodes) {
    return set_preferred_owners(context_, plan_.cluster_id, plan_.core_group_id, nodes);
  }
  Status add(std::uint32_t node) { return add_possible_owner(context_, plan_.cluster_id, plan_.address_ids[0], node); }
  Status drop(std::uint32_t node) {
    return remove_possible_owner(context_, plan_.cluster_id, plan_.address_ids[0], node);
  }
  void set_state(ResourceState state) {
    const std::string key = keys::run_resource(plan_.cluster_id, plan_.address_ids[0]);
    ASSERT_TRUE(run(context_, {keys::seq(plan_.cluster_id)}, [&](Transaction& tx) -> Status {
      auto row = tx.read(key);
      row->set_number(value::kState, static_cast<std::uint32_t>(state));
      row->set_number(value::kWanted, state == ResourceState::Offline ? 0 : 1);
      tx.write(key, *row);
      return {};
    }));
  }
  GroupState state_of_core_group() {
    return group_status(context_, plan_.cluster_id, plan_.core_group_id)->state;
  }
  void evict(std::uint32_t node) {
    ASSERT_TRUE(remove_member(context_, plan_.cluster_id, node));
  }

  Plan plan_;
};

TEST_F(Owners, preferred_ones_are_kept_in_their_order_until_there_are_others) {
  ASSERT_TRUE(prefer({3, 1}));
  EXPECT_EQ(preferred(), (Names{"3", "1"}));
  ASSERT_TRUE(prefer({2}));
  EXPECT_EQ(preferred(), Names{"2"});
  ASSERT_TRUE(prefer({}));
  EXPECT_FALSE(read(keys::reg(plan_.cluster_id, "Groups\\" + plan_.core_group_id))->find("PreferredOwners"));
}

TEST_F(Owners, preferred_ones_that_cannot_be_change_nothing) {
  ASSERT_TRUE(prefer({1}));
  const auto before = everything();
  EXPECT_EQ(prefer({2, 9}).error(), Error::NodeNotFound);
  EXPECT_EQ(set_preferred_owners(context_, plan_.cluster_id, "no-such-group", {1}).error(), refusal::kGroupGone);
  EXPECT_EQ(set_preferred_owners(context_, "no-cluster", "g", {1}).error(), Error::RpcServerUnavailable);
  EXPECT_EQ(everything(), before);
}

TEST_F(Owners, first_removal_writes_the_others_by_number) {
  ASSERT_TRUE(drop(2));
  EXPECT_EQ(possible(), (Names{"1", "3"}));
  ASSERT_TRUE(add(2));
  EXPECT_EQ(possible(), (Names{"1", "3", "2"}));
}

TEST_F(Owners, node_that_may_run_it_is_not_added_and_one_that_may_not_is_not_removed) {
  EXPECT_EQ(add(2).error(), Error::ObjectAlreadyExists) << "it may run everywhere";
  ASSERT_TRUE(drop(2));
  const auto before = everything();
  EXPECT_EQ(add(1).error(), Error::ObjectAlreadyExists);
  EXPECT_EQ(drop(2).error(), Error::NodeNotFound);
  EXPECT_EQ(add(9).error(), Error::NodeNotFound);
  EXPECT_EQ(drop(9).error(), Error::NodeNotFound);
  EXPECT_EQ(add_possible_owner(context_, plan_.cluster_id, "no-such", 1).error(), refusal::kResourceGone);
  EXPECT_EQ(remove_possible_owner(context_, plan_.cluster_id, "no-such", 1).error(), refusal::kResourceGone);
  EXPECT_EQ(everything(), before);
}

TEST_F(Owners, node_that_runs_it_now_stays) {
  for (const auto state : {ResourceState::Online, ResourceState::OnlinePending, ResourceState::OfflinePending}) {
    set_state(state);
    EXPECT_EQ(drop(1).error(), Error::InvalidState) << static_cast<int>(state);
  }
  set_state(ResourceState::Failed);
  EXPECT_TRUE(drop(1)) << "nothing of it is there";
}

TEST_F(Owners, last_one_stays) {
  set_state(ResourceState::Offline);
  ASSERT_TRUE(drop(2));
  ASSERT_TRUE(drop(1));
  EXPECT_EQ(drop(3).error(), Error::InvalidState);
  EXPECT_EQ(possible(), Names{"3"});
}

TEST_F(Owners, evicted_node_leaves_all_lists) {
  ASSERT_TRUE(prefer({2, 3}));
  ASSERT_TRUE(drop(3));
  evict(2);
  EXPECT_EQ(preferred(), Names{"3"});
  EXPECT_EQ(possible(), Names{"1"});
}

TEST_F(Owners, what_could_run_on_an_evicted_node_only_may_run_everywhere) {
  ASSERT_TRUE(drop(2));
  ASSERT_TRUE(drop(3));
  evict(1);
  EXPECT_FALSE(read(keys::reg(plan_.cluster_id, "Resources\\" + plan_.address_ids[0]))->find("PossibleOwners"));
}

TEST_F(Owners, group_that_could_run_on_evicted_nodes_only_starts_on_another) {
  ASSERT_TRUE(drop(2));
  ASSERT_TRUE(take_nodes_down(context_, plan_.cluster_id, {3}));
  evict(1);
  EXPECT_EQ(state_of_core_group(), GroupState::Offline);
  evict(3);
  EXPECT_EQ(state_of_core_group(), GroupState::Online);
}

TEST_F(Owners, group_made_for_an_evicted_node_is_on_another) {
  evict(1);
  const auto id = create_group(context_, plan_.cluster_id, "G", 9'999, 1);
  ASSERT_TRUE(id);
  EXPECT_EQ(group_status(context_, plan_.cluster_id, *id)->owner, "N2");
}

TEST_F(Owners, eviction_leaves_lists_without_the_node_as_they_are) {
  ASSERT_TRUE(prefer({1}));
  const auto before = read(keys::reg(plan_.cluster_id, "Groups\\" + plan_.core_group_id));
  clock_.now_ms += 1'000;
  evict(3);
  EXPECT_EQ(read(keys::reg(plan_.cluster_id, "Groups\\" + plan_.core_group_id))->written_ms, before->written_ms);
}

}  // namespace
}  // namespace clus::model
