#include "model/top/copy.hpp"

#include "hosting/real_cluster.hpp"

namespace clus::model::test {
namespace {

class CopyCluster : public RealCluster {
 protected:
  Error copy(const std::string& id) { return copy_cluster(inner(), id, target_).error(); }

  static Everything rows_of(store::Store& store, const std::string& id) {
    Everything rows;
    const auto found = store.range(store::below(keys::all_of_cluster(id)));
    for (const store::Kv& row : found->kvs) rows[row.key] = row.value;
    return rows;
  }

  store::Opened other_ = store::open_memory();
  Context target_{*other_.store, random_, clock_};
};

TEST_F(CopyCluster, a_cluster_at_rest_keeps_its_rows_and_leaves_its_neighbour_behind) {
  const Plan plan = make(plan_of("C2", {"M1", "M2"}, {v4("10.0.1.50", "10.0.1.0")}));
  ASSERT_EQ(copy(plan.cluster_id), Error::None);
  EXPECT_EQ(rows_of(*other_.store, plan.cluster_id), rows_of(inner(), plan.cluster_id));
  EXPECT_EQ(*find_cluster(target_, "M2"), plan.cluster_id);
  EXPECT_EQ(*find_cluster(target_, "10.0.1.50"), plan.cluster_id);
  EXPECT_EQ(find_cluster(target_, "C1").error(), Error::RpcServerUnavailable);
  EXPECT_FALSE(*find_host(target_, "N1"));
}

TEST_F(CopyCluster, the_copy_of_a_real_cluster_waits_for_no_machine) {
  (void)start_app();
  const Everything before = everything();
  ASSERT_EQ(copy(cluster_), Error::None);
  const auto view = read_view(target_, cluster_);
  EXPECT_TRUE(view->complete && view->quorum && !view->is_real && !view->of_machines);
  const Everything rows = rows_of(*other_.store, cluster_);
  for (const std::string& id : {app_, address_})
    EXPECT_EQ(running_in(*decode(rows.at(keys::run_resource(cluster_, id)))).state, S::Online);
  EXPECT_EQ(move_group(target_, cluster_, group_, {.node = 2}).error(), Error::None);
  EXPECT_EQ(everything(), before);
}

TEST_F(CopyCluster, more_rows_than_one_transaction_takes_are_copied) {
  const Plan plan = make(plan_of("C2", {"M1"}));
  const std::string bytes = encode(Record{"Key", {}});
  for (std::size_t i = 0; i <= store::kMaxOps; ++i) put(keys::reg(plan.cluster_id, "K" + std::to_string(i)), bytes);
  ASSERT_EQ(copy(plan.cluster_id), Error::None);
  EXPECT_TRUE(rows_of(*other_.store, plan.cluster_id) == rows_of(inner(), plan.cluster_id));
}

TEST_F(CopyCluster, a_store_that_is_in_use_and_a_cluster_that_is_not_complete_are_refused) {
  const Plan forming = plan_of("C2", {"M1"});
  ASSERT_TRUE(reserve(context_, forming));
  EXPECT_EQ(copy(forming.cluster_id), Error::InvalidState);
  EXPECT_EQ(copy("none"), Error::RpcServerUnavailable);
  ASSERT_EQ(copy(cluster_), Error::None);
  EXPECT_EQ(copy(cluster_), Error::ObjectAlreadyExists);
}

}  // namespace
}  // namespace clus::model::test
