// Groups that wait for other groups, or may not run beside them, start as soon as nothing keeps them.
#include "../running_fixture.hpp"

namespace clus::test {
namespace {

class WaitingGroup : public RunningTest {
 protected:
  WaitingGroup() {
    make();
    web_ = new_group("Web");
    data_ = new_group("Data");
    app_ = new_resource(web_, "App");
    disk_ = new_resource(data_, "Disk");
  }
  // Web waits for Data, which is offline. The start of a resource starts no other group.
  void make_web_wait() {
    ASSERT_EQ(AddClusterGroupDependency(web_.get(), data_.get()), kSuccess);
    ASSERT_EQ(OnlineClusterResource(app_.get()), kPending);
    ASSERT_EQ(state(web_), ClusterGroupOffline);
  }
  void keep_apart() {
    ASSERT_EQ(ClusterCreateAffinityRule(cluster_.get(), wide("Apart").c_str(), CLUS_AFFINITY_RULE_DIFFERENT_NODE), kSuccess);
    for (const Group* group : {&web_, &data_})
      ASSERT_EQ(ClusterAddGroupToAffinityRule(cluster_.get(), wide("Apart").c_str(), group->get()), kSuccess);
  }

  Group web_, data_;
  Resource app_, disk_;
};

TEST_F(WaitingGroup, starts_when_it_depends_on_the_other_no_more) {
  make_web_wait();
  EXPECT_EQ(RemoveClusterGroupDependency(web_.get(), data_.get()), kSuccess);
  EXPECT_EQ(state(web_), ClusterGroupOnline);
}

TEST_F(WaitingGroup, starts_when_the_other_is_destroyed) {
  make_web_wait();
  EXPECT_EQ(DestroyClusterGroup(data_.get()), kSuccess);
  EXPECT_EQ(state(web_), ClusterGroupOnline);
}

TEST_F(WaitingGroup, starts_when_what_kept_the_other_from_being_online_is_deleted) {
  const Resource rest = new_resource(data_, "Rest");
  make_web_wait();
  ASSERT_EQ(OnlineClusterResource(disk_.get()), kSuccess);
  ASSERT_EQ(state(web_), ClusterGroupOffline);
  EXPECT_EQ(DeleteClusterResource(rest.get()), kSuccess);
  EXPECT_EQ(state(web_), ClusterGroupOnline);
}

TEST_F(WaitingGroup, is_not_waited_for_when_nothing_of_it_goes_on) {
  (void)new_resource(data_, "Name without an address", "Network Name");
  make_web_wait();
  EXPECT_EQ(OnlineClusterGroupEx(web_.get(), nullptr, CLUSAPI_GROUP_ONLINE_SYNCHRONOUS, nullptr, 0), kPending);
}

TEST_F(WaitingGroup, that_is_to_be_apart_starts_on_another_node) {
  keep_apart();
  ASSERT_EQ(owner(web_), owner(data_));
  EXPECT_EQ(OnlineClusterGroup(web_.get(), nullptr), kSuccess);
  EXPECT_EQ(OnlineClusterGroup(data_.get(), nullptr), kSuccess);
  EXPECT_EQ(state(data_), ClusterGroupOnline);
  EXPECT_NE(owner(web_), owner(data_));
}

TEST_F(WaitingGroup, that_is_to_be_apart_waits_while_there_is_one_node) {
  keep_apart();
  ASSERT_EQ(OnlineClusterGroup(web_.get(), nullptr), kSuccess);
  ASSERT_EQ(OnlineClusterGroup(data_.get(), nullptr), kSuccess);
  for (const char* name : {"N1", "N2", "N3"})
    if (name != owner(web_)) lose(name);
  EXPECT_EQ(state(data_), ClusterGroupOffline);
  EXPECT_EQ(OnlineClusterGroup(data_.get(), nullptr), DWORD{ERROR_NODE_CANT_HOST_RESOURCE});
  EXPECT_EQ(OfflineClusterGroup(web_.get()), kSuccess);
  EXPECT_EQ(state(data_), ClusterGroupOnline);
}

TEST_F(WaitingGroup, that_is_to_be_apart_starts_elsewhere_by_one_of_its_resources) {
  keep_apart();
  ASSERT_EQ(OnlineClusterResource(app_.get()), kSuccess);
  EXPECT_EQ(OnlineClusterResource(disk_.get()), kSuccess);
  EXPECT_NE(owner(web_), owner(data_));
}

TEST_F(WaitingGroup, is_sent_beside_the_other_against_the_rule) {
  keep_apart();
  ASSERT_EQ(OnlineClusterGroup(web_.get(), nullptr), kSuccess);
  const Node home = node(owner(web_));
  EXPECT_EQ(OnlineClusterGroup(data_.get(), home.get()), DWORD{ERROR_NODE_CANT_HOST_RESOURCE});
  EXPECT_EQ(OnlineClusterGroupEx(data_.get(), home.get(), CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE, nullptr, 0), kSuccess);
  EXPECT_EQ(owner(web_), owner(data_));
  EXPECT_EQ(state(data_), ClusterGroupOnline);
}

}  // namespace
}  // namespace clus::test
