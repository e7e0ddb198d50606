#include "model/hosting/assignments.hpp"

#include "model/resources/dependencies.hpp"
#include "real_cluster.hpp"

namespace clus::model::test {
namespace {

class ReadAssignments : public RealCluster {
 protected:
  const std::vector<HostName> cluster_name_{{"C1", {"10.0.0.50"}}};
};

TEST_F(ReadAssignments, a_start_is_the_assignment_of_the_owner_alone_and_stays_one_while_it_is_online) {
  ASSERT_EQ(set(app_, "servicename", "nginx"), Error::None);
  const Assignment start = start_app();
  const ResourceSpec spec{"Generic Service",
                          {{"ServiceName", "nginx"}, {"StartupParameters", ""}, {"UseNetworkName", "0"}}};
  EXPECT_EQ(start,
            (Assignment{
                cluster_, app_, group_, "App", 1, Task::Start, spec, 5'000, 60'000, 180'000, 300'000, {}, 0, 30'000}));
  EXPECT_TRUE(assignments(n2_).assignments.empty());
  EXPECT_TRUE(assignments({"N1", "earlier", true}).assignments.empty());
  EXPECT_FALSE(*is_online(context_, cluster_, app_));
  ASSERT_EQ(say(n1_, start), Error::None);
  EXPECT_EQ(assignment(n1_, app_).order, 1U);
  EXPECT_EQ(assignment(n1_, app_).task, Task::None);
  EXPECT_TRUE(*is_online(context_, cluster_, app_));
}

TEST_F(ReadAssignments, other_types_are_simulated) {
  const std::string share = add("Share", "File Server");
  EXPECT_EQ(online_resource(context_, cluster_, share, {}).error(), Error::None);
  EXPECT_EQ(assignment(n1_, share).order, 0U);
  EXPECT_EQ(read_spec(context_, cluster_, share).error(), Error::InvalidRequest);
}

TEST_F(ReadAssignments, only_a_script_has_further_properties) {
  const std::string script = add("Script", "generic script");
  for (const std::string& id : {script, app_}) ASSERT_EQ(set(id, "state", "/run/x"), Error::None);
  edit(keys::reg_parameters(cluster_, script), [](Record& values) {
    values.set_number("port", 80);
    values.set_list("hosts", {"a", "b"});
    values.set_number("ScriptFilepath", 7);
  });
  const PropertyTexts all{{"ScriptFilepath", ""}, {"hosts", "a\nb"}, {"port", "80"}, {"state", "/run/x"}};
  EXPECT_EQ(*read_spec(context_, cluster_, script), (ResourceSpec{"Generic Script", all}));
  EXPECT_FALSE(read_spec(context_, cluster_, app_)->properties.contains("state"));
}

TEST_F(ReadAssignments, a_program_has_the_name_on_which_it_depends_through_others) {
  const std::string address = add("Address", "IP Address"), name = add("Name", "Network Name"), disk = add("Between");
  ASSERT_EQ(set(address, "Address", "10.0.0.60"), Error::None);
  ASSERT_EQ(set(name, "Name", "web"), Error::None);
  for (const auto& [id, on] : {std::pair(name, address), {disk, name}, {app_, disk}})
    ASSERT_TRUE(add_dependency(context_, cluster_, id, on));
  EXPECT_EQ(read_spec(context_, cluster_, app_)->name, (HostName{"web", {"10.0.0.60"}}));
}

TEST_F(ReadAssignments, a_move_keeps_the_name_and_spares_the_probe) {
  EXPECT_EQ(assignments(n3_).names, cluster_name_);
  ASSERT_EQ(move_group(context_, cluster_, plan_.core_group_id, {.node = 2}).error(), Error::IoPending);
  EXPECT_TRUE(assignments(n2_).assignments.empty());
  EXPECT_EQ(obey(n1_), 2);
  EXPECT_EQ(assignments(n3_).names, cluster_name_);
  EXPECT_EQ(assignment(n2_, address_).spec.network, "10.0.0.0/24");
  EXPECT_TRUE(assignment(n2_, address_).spec.follows_another);
}

TEST_F(ReadAssignments, what_was_offline_by_wish_has_no_name_and_is_probed) {
  ASSERT_EQ(offline_group(context_, cluster_, plan_.core_group_id).error(), Error::IoPending);
  EXPECT_EQ(obey(n1_), 2);
  EXPECT_TRUE(assignments(n3_).names.empty());
  ASSERT_EQ(online_group(context_, cluster_, plan_.core_group_id, {.node = 2}).error(), Error::IoPending);
  EXPECT_EQ(assignment(n2_, address_).task, Task::Start);
  EXPECT_FALSE(assignment(n2_, address_).spec.follows_another);
}

TEST_F(ReadAssignments, a_new_address_counts_from_the_next_start_and_is_probed) {
  EXPECT_EQ(set(address_, "Address", "10.0.0.51"), Error::ResourcePropertiesStored);
  EXPECT_EQ(assignments(n3_).names, cluster_name_);
  ASSERT_EQ(move_group(context_, cluster_, plan_.core_group_id, {.node = 2}).error(), Error::IoPending);
  obey(n1_);
  EXPECT_FALSE(assignment(n2_, address_).spec.follows_another);
  obey(n2_);
  EXPECT_EQ(assignments(n3_).names, (std::vector<HostName>{{"C1", {"10.0.0.51"}}}));
}

TEST_F(ReadAssignments, a_new_name_of_the_cluster_counts_from_the_next_start) {
  ASSERT_EQ(rename_cluster(context_, cluster_, "a-name-beyond-netbios").error(), Error::ResourcePropertiesStored);
  EXPECT_EQ(assignments(n3_).names, cluster_name_);
  ASSERT_EQ(restart_resource(context_, cluster_, plan_.name_resource_id).error(), Error::IoPending);
  EXPECT_EQ(obey(n1_), 2);
  EXPECT_EQ(assignments(n3_).names.at(0).label, "a-name-beyond-netbios");
}

TEST_F(ReadAssignments, the_hold_time_is_a_product_within_bounds) {
  const auto hold_ms = [&](std::uint32_t delay_ms, std::uint32_t threshold) {
    edit(keys::reg(cluster_, ""), [&](Record& root) {
      root.set_number("SameSubnetDelay", delay_ms);
      root.set_number("SameSubnetThreshold", threshold);
    });
    return assignments({"n1", "not yet known", true}).hold_ms;
  };
  EXPECT_EQ(hold_ms(700, 10), 7'000);
  EXPECT_EQ(hold_ms(250, 3), kShortestHold_ms);
  EXPECT_EQ(hold_ms(0xFFFF'FFFF, 0xFFFF'FFFF), kLongestHold_ms);
  EXPECT_EQ(assignments({"Other", "x", true}).hold_ms, kDefaultHold_ms);
}

TEST_F(ReadAssignments, a_cluster_that_is_being_created_does_not_lengthen_the_hold_time) {
  ASSERT_TRUE(inner().txn({.then = {store::Delete{keys::reg(cluster_, "")}}}));
  EXPECT_EQ(assignments(n1_).hold_ms, kDefaultHold_ms);
}

TEST_F(ReadAssignments, a_node_that_is_back_with_its_shift_gets_new_orders) {
  ASSERT_EQ(say(n1_, start_app()), Error::None);
  ASSERT_TRUE(take_nodes_down(context_, cluster_, {1, 2, 3}));
  EXPECT_TRUE(assignments(n1_).assignments.empty());
  EXPECT_TRUE(assignments(n1_).names.empty());
  ASSERT_TRUE(bring_nodes_up(context_, cluster_, {1, 2, 3}));
  EXPECT_EQ(assignment(n1_, app_).order, 2U);
  EXPECT_EQ(assignment(n1_, app_).task, Task::Start);
}

TEST_F(ReadAssignments, a_lost_group_that_nobody_has_advanced_asks_for_nothing) {
  start_app();
  ASSERT_TRUE(run(context_, {keys::seq(cluster_)}, [&](Transaction& tx) {
    Hosting(tx, context_, cluster_).nodes_are_gone({1});
    return Status();
  }));
  EXPECT_TRUE(assignments(n1_).assignments.empty());
}

}  // namespace
}  // namespace clus::model::test
