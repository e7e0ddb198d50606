// The operations on all groups of a cluster, with more of them than one transaction of the store takes.
#include "../hosting/many_groups.hpp"

namespace clus::model::test {
namespace {

using LargeCluster = ManyGroups;

TEST_F(LargeCluster, no_operation_fails_while_the_groups_are_starting) {
  add_groups(store::kMaxOps / 2 + 8);
  for (const Operation& operation : operations()) {
    ASSERT_EQ(operation.run(*this, program()).error(), Error::None) << operation.name;
    pass(60);
  }
  pass(60'000);
  EXPECT_EQ(count(2, S::Online) + count(3, S::Online), groups_.size());
  ASSERT_TRUE(condemn(context_, cluster_, "destroy"));
  ASSERT_TRUE(forget_condemned(context_, cluster_, "destroy"));
  EXPECT_TRUE(inner().range(store::below(keys::all_of_cluster(cluster_)))->kvs.empty());
}

TEST_F(LargeCluster, large_groups_that_are_due_together_take_several_transactions) {
  add_groups(128);
  for (const std::string& id : groups_) {
    for (int i = 0; i < 130; ++i)
      ASSERT_TRUE(create_resource(program(), cluster_, id, id + std::to_string(i), kType, false));
    ASSERT_EQ(online_group(program(), cluster_, id, {}).error(), Error::IoPending);
  }
  pass(1'000);
  EXPECT_EQ(count(1, S::Online), groups_.size());
}

}  // namespace
}  // namespace clus::model::test
