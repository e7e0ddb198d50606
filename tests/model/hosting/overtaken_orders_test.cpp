// Orders and reports that other events have overtaken. The simulator plays these at random.
#include "model/groups/drain.hpp"
#include "supervised.hpp"

namespace clus::model::test {
namespace {

class OvertakenOrders : public Supervised {
 protected:
  // N1 was gone for a moment, and nobody has advanced its groups since.
  void lose_node_unseen() {
    change([&](Transaction& tx) { Hosting(tx, context_, cluster_).nodes_are_gone({1}); });
  }
};

TEST_F(OvertakenOrders, a_late_report_does_not_advance_its_group) {
  ASSERT_EQ(move_group(program(), cluster_, group_, {.node = 2, .queues = true}).error(), Error::IoPending);
  ASSERT_EQ(pause_node(program(), cluster_, 2).error(), Error::None);
  const auto changes = store_.change_count();
  EXPECT_EQ(report(context_, cluster_, app_, {7}).error(), Error::None);
  EXPECT_EQ(store_.change_count(), changes);
}

TEST_F(OvertakenOrders, a_node_that_is_back_does_not_get_the_orders_from_before_its_loss) {
  lose_node_unseen();
  EXPECT_FALSE(order().is_open());
  pass(1);
  EXPECT_EQ(order().number, 2U);
}

TEST_F(OvertakenOrders, a_resource_does_not_stay_online_by_leaving_a_lost_group) {
  ASSERT_EQ(report(context_, cluster_, app_, {1}).error(), Error::None);
  lose_node_unseen();
  const std::string other = *create_group(context_, cluster_, "Other", 9'999, 1);
  (void)change_resource_group(program(), cluster_, app_, other);
  pass(1);
  EXPECT_EQ(order().task, failover::Task::Start) << "it has to start again";
}

}  // namespace
}  // namespace clus::model::test
