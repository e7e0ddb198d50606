// What setup reports and leaves with several subnets, slow phases and failures.
#include "setup_lab.hpp"

namespace clus::test {
namespace {

// ---- reports --------------------------------------------------------------------------------------------------------

// N1 is in subnet 1, where another cluster has 10.1.0.10, and N2 is in subnet 2.
class AddressInUse : public SetupLab {
 protected:
  void SetUp() override {
    describe({"N1"}, in_subnet(1));
    describe({"N2"}, in_subnet(2));
    ASSERT_EQ(form("OTHER", {"X1"}), kSuccess);
  }
};

TEST_F(AddressInUse, is_the_status_of_the_name_and_not_of_the_other_address) {
  ASSERT_EQ(form("C1", {"N1", "N2"}, {"10.1.0.10", "10.2.0.10"}), kSuccess);
  EXPECT_EQ(errors(), (Names{"204 Cluster IP Address 5057", "205 Cluster Name 5057", "206 Cluster Group 5057"}));
}

TEST_F(AddressInUse, is_the_status_of_the_name_also_after_an_address_on_standby) {
  ASSERT_EQ(form("C1", {"N1", "N2"}, {"10.2.0.10", "10.1.0.10"}), kSuccess);
  EXPECT_EQ(errors(),
            (Names{"204 Cluster IP Address 10.1.0.10 5057", "205 Cluster Name 5057", "206 Cluster Group 5057"}));
}

TEST_F(AddressInUse, is_reported_although_instant_mode_has_failed_the_group_over) {
  set_env("CLUSAPI_INSTANT", "1");
  ASSERT_EQ(form("C1", {"N1", "N2"}, {"10.1.0.10", "10.2.0.10"}), kSuccess);
  EXPECT_EQ(errors(), (Names{"204 Cluster IP Address 5057", "206 Cluster Group 5057"}));
  EXPECT_EQ(state(resource("Cluster Name")), ClusterResourceOnline);
  EXPECT_EQ(create_account("C1"), DWORD{ERROR_OBJECT_ALREADY_EXISTS}) << "nothing is left to repair";
}

// The fixture then checks that no ID of a missing resource is left in the registry.
using PartialSuccess = SetupLab;

TEST_F(PartialSuccess, leaves_the_core_resources_that_were_created) {
  const std::pair<int, Names> rows[] = {{ClusterSetupPhaseCreateNetworkName, {"Cluster IP Address"}},
                                        {ClusterSetupPhaseCreateIPAddressResources, {}}};
  for (int number = 1; const auto& [phase, created] : rows) {
    const std::string name = "C" + std::to_string(number);
    request("fault add", {{"call", "create"}, {"phase", phase}, {"at", "create"}}, name.c_str());
    ASSERT_EQ(form(name, {"N" + std::to_string(number)}, {host(number, 10)}), kSuccess);
    EXPECT_EQ(listed(cluster_, CLUSTER_ENUM_RESOURCE), created) << phase;
    ++number;
  }
}

using SetupReports = SetupLab;

TEST_F(SetupReports, have_the_outcome_of_a_start_that_is_still_pending) {
  const std::pair<Json, std::string> rows[] = {{{{"hang", true}}, " 1460"},
                                               {{{"delay", 3'000'000}}, " 1460"},
                                               {{{"delay", 120'000}, {"error", 5}}, " 5"},
                                               {{{"delay", 120'000}}, ""}};
  for (auto [fault, status] : rows) {
    fault["resource"] = "Cluster IP Address";
    request("fault add", fault);
    ASSERT_EQ(form("C1", {"N1"}), kSuccess);
    const Names failed{"204 Cluster IP Address" + status, "205 Cluster Name" + status, "206 Cluster Group" + status};
    EXPECT_EQ(errors(), status.empty() ? Names() : failed) << fault;
    ASSERT_EQ(destroy(cluster_), kSuccess);
  }
}

TEST_F(SetupReports, blame_no_node_for_a_slow_phase_of_the_cluster) {
  for (const int phase : {106, 108, 200, 201})
    for (const int grace_ms : {0, 600'000}) {
      const Json slow = {{"phase", phase}, {"delay_ms", 40}};
      cluster_.reset();
      configure(
          Json{{"timeouts", {{"create_ms", 10}, {"grace_ms", grace_ms}}}, {"scenario", {{"phases", slow}}}}.dump());
      ASSERT_EQ(form("C1", numbered("N", 5)), kSuccess) << phase;
      EXPECT_EQ(errors(), Names()) << phase;
      ASSERT_EQ(DestroyCluster(cluster_.get(), nullptr, nullptr, TRUE), kSuccess);
    }
}

TEST_F(SetupReports, blame_the_phase_initialize_if_it_outlasts_the_timeout) {
  configure(R"({"timeouts": {"create_ms": 10}, "scenario": {"phases": {"phase": "Initialize", "delay_ms": 40}}})");
  EXPECT_EQ(form("C1", numbered("N", 3)), DWORD{ERROR_TIMEOUT});
  EXPECT_EQ(errors(), Names{"1 C1 1460"});
  EXPECT_TRUE(has_text(reports_.of(ClusterSetupPhaseInitialize).rbegin()[1].object, "left the nodes no time"));
}

// ---- networks -------------------------------------------------------------------------------------------------------

// C1 has N1 and N2 in subnet 1, and no access point. F1 and F2 are in subnet 9.
class SetupNetworks : public SetupLab {
 protected:
  void SetUp() override {
    describe({"N1", "N2"}, in_subnet(1));
    describe({"F1", "F2"}, in_subnet(9));
    ASSERT_EQ(form("C1", {"N1", "N2"}, {}), kSuccess);
  }
  std::size_t networks() const { return listed(cluster_, CLUSTER_ENUM_NETWORK).size(); }
  void evict(const char* name) const { ASSERT_EQ(EvictClusterNode(open_node(cluster_, name).get()), kSuccess); }
};

TEST_F(SetupNetworks, go_with_an_addition_that_fails_in_any_phase) {
  for (const int phase : {100, 300, 301, 102, 103, 104, 105, 302}) {
    fail_phase("add", phase);
    EXPECT_EQ(join("F1"), DWORD{ERROR_GEN_FAILURE});
    EXPECT_EQ(networks(), 1U) << phase;
  }
}

#if CLUS_CALLBACK_MAY_THROW
TEST_F(SetupNetworks, go_with_an_addition_whose_last_report_throws) {
  Recorder recorder;
  recorder.then = [](const Line& line) -> BOOL {
    if (line.phase == ClusterSetupPhaseNodeUp && line.type == ClusterSetupPhaseEnd) throw std::runtime_error("no");
    return TRUE;
  };
  EXPECT_EQ(add(cluster_, "F1", &recorder), nullptr);
  EXPECT_EQ(networks(), 1U);
}
#endif

TEST_F(SetupNetworks, stay_for_a_node_that_was_added_meanwhile) {
  fail_phase("add", 105, {{"node", "F1"}});
  Recorder recorder;
  recorder.then = [&](const Line& line) {
    if (line.phase == ClusterSetupPhaseConfigureClusSvc && line.type == ClusterSetupPhaseEnd) {
      EXPECT_EQ(join("F2"), kSuccess);
    }
    return TRUE;
  };
  EXPECT_EQ(add(cluster_, "F1", &recorder), nullptr);
  EXPECT_EQ(networks(), 2U);
  EXPECT_EQ(adapters_of("F2").at("Ethernet").at("subnet"), "10.9.0.0/24");
}

TEST_F(SetupNetworks, of_a_failed_addition_are_not_the_former_ones_of_that_node) {
  ASSERT_EQ(join("F1"), kSuccess);
  fail_phase("add", 105);
  ASSERT_EQ(join("F2"), DWORD{ERROR_GEN_FAILURE});
  describe({"F2"}, {{"reset", true}});
  ASSERT_EQ(join("F2"), kSuccess);
  EXPECT_EQ(adapters_of("F2").begin()->at("subnet"), "10.1.0.0/24");
}

TEST_F(SetupNetworks, without_nodes_do_not_count) {
  ASSERT_EQ(join("F1"), kSuccess);
  evict("F1");
  ASSERT_EQ(networks(), 2U);
  describe({"F2"}, in_subnet(9, 0));
  EXPECT_EQ(join("F2"), DWORD{ERROR_BAD_NETPATH});
  ASSERT_EQ(join("PLAIN"), kSuccess);
  EXPECT_EQ(adapters_of("PLAIN").size(), 1U);
  ASSERT_EQ(create_account("C1"), kSuccess);
  EXPECT_EQ(listed(cluster_, CLUSTER_ENUM_RESOURCE).size(), 2U);
}

TEST_F(SetupNetworks, of_an_evicted_node_are_its_own_again) {
  Json both = in_subnet(1);
  both["adapters"]["Private"] = {{"subnet", "10.8.0.0/24"}};
  describe({"F1"}, both);
  ASSERT_EQ(join("F1"), kSuccess);
  evict("F1");
  describe({"F1"}, {{"reset", true}});
  ASSERT_EQ(join("F1"), kSuccess);
  EXPECT_EQ(adapters_of("F1").size(), 2U);
}

TEST_F(SetupNetworks, of_an_empty_cluster_do_not_refuse_its_first_computer) {
  describe({"F1"}, in_subnet(9, 0));
  ASSERT_EQ(form("EMPTY", {}, {}), kSuccess);
  EXPECT_EQ(join("F1"), kSuccess);
}

// ---- addresses ------------------------------------------------------------------------------------------------------

class SetupAddresses : public SetupLab {
 protected:
  std::string repaired_address(const std::function<void()>& meanwhile) {
    fail_phase("create", 204, {{"at", "create"}});
    EXPECT_EQ(form("C1", {"N1"}), kSuccess);
    meanwhile();
    cluster_ = open("N1");
    EXPECT_EQ(create_account("C1"), kSuccess);
    EXPECT_EQ(errors(), Names());
    return address_of("Cluster IP Address");
  }
};

TEST_F(SetupAddresses, are_not_those_of_a_described_computer_or_its_gateway) {
  describe({"LATER"}, in_subnet(1, 254, 253));
  ASSERT_EQ(form("C1", {"N1"}, {"10.1.0.0"}), kSuccess);
  EXPECT_EQ(address_of("Cluster IP Address"), "10.1.0.252");
  EXPECT_EQ(adapters_of("N1").begin()->at("address"), "10.1.0.251");
}

TEST_F(SetupAddresses, of_a_repair_may_be_those_of_an_offline_resource) {
  const auto take_and_stop = [&] {
    ASSERT_EQ(form("OTHER", {"X1"}), kSuccess);
    OfflineClusterResource(resource("Cluster IP Address").get());
    ASSERT_TRUE(wait_until([&] { return state(resource("Cluster IP Address")) == ClusterResourceOffline; }));
  };
  EXPECT_EQ(repaired_address(take_and_stop), "10.1.0.10");
}

TEST_F(SetupAddresses, of_a_repair_are_not_those_of_a_described_computer) {
  EXPECT_EQ(repaired_address([&] { describe({"LATER"}, in_subnet(1, 1, 10)); }), "10.1.0.253");
}

}  // namespace
}  // namespace clus::test
