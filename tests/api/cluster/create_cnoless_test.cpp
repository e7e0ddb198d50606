// Clusters without a name of their own in the network.
#include "../cluster_fixture.hpp"

namespace clus::test {
namespace {

class CreateCnoless : public ClusterTest {
 protected:
  static Cluster make(Request& request, Recorder* recorder = nullptr) {
    SetLastError(kUntouched);
    Cluster cluster(CreateClusterCNOless(&request.config, recorder ? &Recorder::call : nullptr, recorder));
    if (recorder) recorder->over = true;
    return cluster;
  }
  static DWORD refusal(Request& request) { return make(request) ? ERROR_SUCCESS : GetLastError(); }
};

TEST_F(CreateCnoless, makes_nodes_and_groups_and_neither_addresses_nor_name) {
  Request request("C1", {"N1", "N2"}, {{"10.0.0.10", 24}});
  const Cluster cluster = make(request);
  ASSERT_NE(cluster, nullptr) << GetLastError();
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_EQ(name_of(cluster), "C1");
  EXPECT_EQ(listed(cluster, CLUSTER_ENUM_NODE), (std::vector<std::string>{"N1", "N2"}));
  EXPECT_EQ(listed(cluster, CLUSTER_ENUM_GROUP), (std::vector<std::string>{"Available Storage", "Cluster Group"}));
  EXPECT_EQ(listed(cluster, CLUSTER_ENUM_RESOURCE), std::vector<std::string>{});
  EXPECT_EQ(listed(cluster, CLUSTER_ENUM_NETWORK), std::vector<std::string>{"Cluster Network 1"}) << "that of every cluster without addresses";
}

TEST_F(CreateCnoless, does_not_look_at_the_management_point) {
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
  for (const int type : {CLUSTER_MGMT_POINT_TYPE_NONE, CLUSTER_MGMT_POINT_TYPE_DNS_ONLY, CLUSTER_MGMT_POINT_TYPE_CNO_ONLY}) {
    request.config.managementPointType = static_cast<CLUSTER_MGMT_POINT_TYPE>(type);
    request.config.managementPointResType = CLUSTER_MGMT_POINT_RESTYPE_DNN;
    const Cluster cluster = make(request);
    ASSERT_NE(cluster, nullptr) << type << ": " << GetLastError();
    EXPECT_EQ(listed(cluster, CLUSTER_ENUM_RESOURCE), std::vector<std::string>{}) << type;
    EXPECT_EQ(destroy(cluster), DWORD{ERROR_SUCCESS});
  }
}

TEST_F(CreateCnoless, reports_no_phase_of_addresses_and_accounts) {
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
  Recorder recorder;
  const Cluster cluster = make(request, &recorder);
  ASSERT_NE(cluster, nullptr);
  expect_frames(recorder.lines);
  EXPECT_EQ(recorder.order(), (std::vector<DWORD>{1, 100, 102, 103, 104, 105, 200, 201, 202, 203, 206}));
  EXPECT_EQ(recorder.lines.back().percent, 100U);
}

TEST_F(CreateCnoless, is_renamed_at_once) {
  Request request("C1", {"N1"});
  const Cluster cluster = make(request);
  EXPECT_EQ(SetClusterName(cluster.get(), wide("C2").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(name_of(cluster), "C2");
}

TEST_F(CreateCnoless, refuses_what_a_create_refuses_and_leaves_nothing) {
  SetLastError(kUntouched);
  EXPECT_EQ(CreateClusterCNOless(nullptr, nullptr, nullptr), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_INVALID_PARAMETER});
  Request bad_address("C1", {"N1"}, {{"10.0.0.300", 24}});
  EXPECT_EQ(refusal(bad_address), DWORD{ERROR_INVALID_PARAMETER});
  Request bad_prefix("C1", {"N1"}, {{"10.0.0.10", 33}});
  EXPECT_EQ(refusal(bad_prefix), DWORD{ERROR_INVALID_PARAMETER});
  Request twice("C1", {"N1", "n1"});
  EXPECT_EQ(refusal(twice), DWORD{ERROR_INVALID_NAME});
  Request no_nodes("C1");
  EXPECT_EQ(refusal(no_nodes), DWORD{ERROR_INVALID_PARAMETER});
  expect_nothing_left("C1", {"N1"});
}

TEST_F(CreateCnoless, does_not_take_a_name_or_a_node_that_is_taken) {
  const Cluster first = create("C1", {"N1"});
  Request same_name("c1", {"N2"});
  EXPECT_EQ(refusal(same_name), DWORD{ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME});
  Request same_node("C2", {"N1"});
  EXPECT_EQ(refusal(same_node), DWORD{ERROR_CLUSTER_NODE_ALREADY_MEMBER});
}

}  // namespace
}  // namespace clus::test
