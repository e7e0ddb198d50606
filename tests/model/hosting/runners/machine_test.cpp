#include "../real_cluster.hpp"
#include "model/faults/faults.hpp"
#include "model/state/faults/stored_faults.hpp"

namespace clus::model::test {
namespace {

class MachineOrders : public RealCluster {
 protected:
  void remove_runner() { EXPECT_TRUE(inner().txn({.then = {store::Delete{keys::shift("N1")}}})); }
  Error ask_for(const faults::Fault& fault) { return add_fault(context_, {cluster_, "C1"}, fault).error(); }
};

TEST_F(MachineOrders, without_a_runner_a_start_fails_with_its_remedy) {
  remove_runner();
  const std::string odd = add("$(reboot)"), spaced = add("My App");
  EXPECT_EQ(online_group(context_, cluster_, group_, {}).error(), Error::ResourceFailed);
  EXPECT_EQ(stored(app_).status, Error::AccessDenied);
  EXPECT_TRUE(stored(app_).last_failure.why.ends_with("run as root on N1: clusnode allow App"));
  EXPECT_TRUE(stored(spaced).last_failure.why.ends_with("clusnode allow 'My App'"));
  EXPECT_TRUE(stored(odd).last_failure.why.ends_with("clusnode allow " + odd));
}

TEST_F(MachineOrders, without_a_runner_a_stop_succeeds) {
  remove_runner();
  EXPECT_EQ(offline_group(context_, cluster_, plan_.core_group_id).error(), Error::None);
}

TEST_F(MachineOrders, a_node_outlives_its_runner_and_its_real_resources_do_not) {
  const std::string share = add("Share", "File Server");
  start_app();
  remove_runner();
  EXPECT_EQ(keep(), 1U);
  EXPECT_EQ(keep(), 0U);
  EXPECT_EQ(members_of(plan_), "1 N1 Up, 2 N2 Up, 3 N3 Up");
  EXPECT_EQ(stored(address_).status, Error::AccessDenied);
  EXPECT_EQ(stored(app_).status, Error::AccessDenied);
  EXPECT_EQ(stored(share).state, S::Online);
}

TEST_F(MachineOrders, an_address_that_is_online_fails_its_twin_at_once) {
  const std::string twin = add("Twin", "IP Address");
  put(keys::reg_parameters(cluster_, twin), encode(parameters(address_)));
  (void)online_resource(context_, cluster_, twin, {});
  EXPECT_EQ(stored(twin).status, Error::AddressInUse);
}

TEST_F(MachineOrders, neither_a_scenario_nor_a_stored_fault_ends_an_order) {
  ASSERT_TRUE(run(context_, {keys::seq(cluster_)}, [&](Transaction& tx) {
    StoredFaults(tx, cluster_).replace({{.number = 1, .id = app_, .step = faults::Step::Start, .delay_ms = 1}});
    return Status();
  }));
  EXPECT_EQ(online_group(failing("*", Error::GenFailure), cluster_, group_, {}).error(), Error::IoPending);
  pass(60'000);
  EXPECT_EQ(stored(app_).state, S::OnlinePending);
}

TEST_F(MachineOrders, a_fault_is_refused_for_what_is_real) {
  const auto at_start = [](faults::Kind kind, const std::string& name) {
    return faults::Fault{.kind = kind, .name = name, .step = faults::Step::Start, .status = Error::GenFailure};
  };
  add("Share", "File Server");
  EXPECT_EQ(ask_for(at_start(faults::Kind::Resource, "App")), Error::InvalidRequest);
  EXPECT_EQ(ask_for(at_start(faults::Kind::Type, "ip address")), Error::InvalidRequest);
  EXPECT_EQ(ask_for({.kind = faults::Kind::Network, .name = "Cluster Network 1"}), Error::InvalidRequest);
  EXPECT_EQ(ask_for(at_start(faults::Kind::Resource, "Share")), Error::None);
  EXPECT_EQ(ask_for(at_start(faults::Kind::Type, "File Server")), Error::None);
}

TEST_F(MachineOrders, a_running_group_is_destroyed_at_once) {
  ASSERT_EQ(say(n1_, start_app()), Error::None);
  EXPECT_EQ(delete_resource(context_, cluster_, app_).error(), Error::InvalidState);
  EXPECT_EQ(destroy_group(context_, cluster_, group_).error(), Error::None);
  EXPECT_EQ(assignment(n1_, app_).order, 0U);
}

TEST_F(MachineOrders, what_has_failed_is_deleted_before_its_end_is_confirmed) {
  ASSERT_EQ(say(n1_, start_app(), Error::AccessDenied), Error::None);
  EXPECT_EQ(delete_resource(context_, cluster_, app_).error(), Error::None);
}

TEST_F(MachineOrders, what_could_not_be_terminated_stays) {
  ASSERT_EQ(say(n1_, start_app(), Error::GenFailure), Error::None);
  ASSERT_EQ(say(n1_, assignment(n1_, app_), Error::GenFailure), Error::None);
  EXPECT_EQ(delete_resource(context_, cluster_, app_).error(), Error::InvalidState);
  EXPECT_EQ(destroy_group(context_, cluster_, group_).error(), Error::InvalidState);
}

}  // namespace
}  // namespace clus::model::test
