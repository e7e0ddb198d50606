// Where clusters run, their functional level, and the handler that is asked for reasons.
#include "../running_fixture.hpp"

namespace clus::test {
namespace {

using Surroundings = RunningTest;

TEST_F(Surroundings, are_no_cloud) {
  make();
  CLUSTER_CLOUD_TYPE cloud = CLUSTER_CLOUD_TYPE_UNKNOWN;
  DWORD node_cloud = 77;
  const Text one = wide("N1"), two = wide("N2"), wrong = wide("N 2");
  PCWSTR nodes[] = {one.c_str(), two.c_str()}, bad[] = {one.c_str(), wrong.c_str()};
  EXPECT_EQ(DetermineClusterCloudTypeFromCluster(cluster_.get(), &cloud), kSuccess);
  EXPECT_EQ(cloud, CLUSTER_CLOUD_TYPE_NONE);
  cloud = CLUSTER_CLOUD_TYPE_UNKNOWN;
  EXPECT_EQ(DetermineClusterCloudTypeFromNodelist(2, nodes, &cloud), kSuccess);
  EXPECT_EQ(cloud, CLUSTER_CLOUD_TYPE_NONE);
  EXPECT_EQ(GetNodeCloudTypeDW(one.c_str(), &node_cloud), kSuccess);
  EXPECT_EQ(node_cloud, DWORD{CLUSTER_CLOUD_TYPE_NONE});
  EXPECT_EQ(DetermineClusterCloudTypeFromNodelist(2, bad, &cloud), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(DetermineClusterCloudTypeFromNodelist(0, nodes, &cloud), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(DetermineClusterCloudTypeFromCluster(nullptr, &cloud), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(GetNodeCloudTypeDW(nullptr, &node_cloud), DWORD{ERROR_INVALID_PARAMETER});
}

TEST_F(Surroundings, decide_by_what_resource_a_cluster_is_named) {
  make();
  const Text one = wide("N1");
  PCWSTR nodes[] = {one.c_str()};
  CLUSTER_MGMT_POINT_RESTYPE type = CLUSTER_MGMT_POINT_RESTYPE_AUTO;
  EXPECT_EQ(DetermineCNOResTypeFromNodelist(1, nodes, &type), kSuccess);
  EXPECT_EQ(type, CLUSTER_MGMT_POINT_RESTYPE_SNN);
  type = CLUSTER_MGMT_POINT_RESTYPE_AUTO;
  EXPECT_EQ(DetermineCNOResTypeFromCluster(cluster_.get(), &type), kSuccess);
  EXPECT_EQ(type, CLUSTER_MGMT_POINT_RESTYPE_SNN);
  Request request("C2", {"M1"}, {{"10.0.0.10", 24}});
  request.config.managementPointResType = CLUSTER_MGMT_POINT_RESTYPE_DNN;
  const Cluster distributed = create(request);
  EXPECT_EQ(DetermineCNOResTypeFromCluster(distributed.get(), &type), kSuccess);
  EXPECT_EQ(type, CLUSTER_MGMT_POINT_RESTYPE_DNN);
  EXPECT_EQ(DetermineCNOResTypeFromCluster(cluster_.get(), nullptr), DWORD{ERROR_INVALID_PARAMETER});
}

BOOL WINAPI keep_phase(PVOID phases, CLUSTER_UPGRADE_PHASE phase) {
  static_cast<std::vector<DWORD>*>(phases)->push_back(static_cast<DWORD>(phase));
  return FALSE;
}

using FunctionalLevel = RunningTest;

TEST_F(FunctionalLevel, is_the_highest_from_the_start) {
  make();
  std::vector<DWORD> phases;
  EXPECT_EQ(ClusterUpgradeFunctionalLevel(cluster_.get(), FALSE, keep_phase, &phases), kSuccess);
  EXPECT_TRUE(phases.empty());
  EXPECT_EQ(ClusterUpgradeFunctionalLevel(cluster_.get(), TRUE, keep_phase, &phases), kSuccess);
  EXPECT_EQ(phases, (std::vector<DWORD>{1, 2, 5}));
  EXPECT_EQ(ClusterUpgradeFunctionalLevel(cluster_.get(), TRUE, nullptr, nullptr), kSuccess);
  EXPECT_EQ(ClusterUpgradeFunctionalLevel(nullptr, FALSE, nullptr, nullptr), DWORD{ERROR_INVALID_HANDLE});
}

TEST_F(FunctionalLevel, takes_all_nodes_and_a_handle_that_may_change_it) {
  configure(R"({"timeouts": {"grace_ms": 0, "retries": 0, "rejoin_ms": 3600000}, "scenario": {"nodes": {"N3": {"phase": "StartingClusSvc", "unreachable": true}}}})");
  make();
  EXPECT_EQ(ClusterUpgradeFunctionalLevel(cluster_.get(), FALSE, nullptr, nullptr), DWORD{ERROR_CLUSTER_NODE_DOWN});
  DWORD granted = 0;
  const Cluster reading(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, &granted));
  EXPECT_EQ(ClusterUpgradeFunctionalLevel(reading.get(), TRUE, nullptr, nullptr), DWORD{ERROR_ACCESS_DENIED});
}

struct HandlerAsked {
  std::vector<std::pair<HANDLE, ULONG>> about;
  DWORD answer = ERROR_SUCCESS;
};
DWORD WINAPI say_why(LPVOID parameter, HANDLE handle, ULONG type, LPWSTR reason, PDWORD count) {
  auto& asked = *static_cast<HandlerAsked*>(parameter);
  asked.about.emplace_back(handle, type);
  const Text text = wide("asked for");
  if (*count > text.size()) std::copy(text.c_str(), text.c_str() + text.size() + 1, reason);
  return asked.answer;
}

using ReasonHandler = RunningTest;

TEST_F(ReasonHandler, is_asked_by_what_is_given_no_reason) {
  make();
  const Group group = new_group("Web");
  HandlerAsked asked;
  CLUSAPI_REASON_HANDLER handler = {&asked, say_why};
  SetLastError(kUntouched);
  EXPECT_EQ(ClusapiSetReasonHandler(&handler), nullptr);
  EXPECT_EQ(SetClusterGroupNameEx(group.get(), wide("Mail").c_str(), nullptr), kSuccess);
  EXPECT_EQ(asked.about, (std::vector<std::pair<HANDLE, ULONG>>{{group.get(), CLUSTER_OBJECT_TYPE_GROUP}}));
  EXPECT_NE(log_text().find("SetClusterGroupNameEx: reason: asked for"), std::string::npos);
  EXPECT_EQ(SetClusterGroupNameEx(group.get(), wide("Web").c_str(), wide("given").c_str()), kSuccess);
  EXPECT_EQ(SetClusterGroupName(group.get(), wide("Mail").c_str()), kSuccess);
  EXPECT_EQ(asked.about.size(), 1u) << "they need none";
  asked.answer = ERROR_INVALID_FUNCTION;
  EXPECT_EQ(SetClusterGroupNameEx(group.get(), wide("Web").c_str(), nullptr), kSuccess) << "it need not say anything";
  EXPECT_EQ(ClusapiSetReasonHandler(nullptr), &handler);
  EXPECT_EQ(SetClusterGroupNameEx(group.get(), wide("Mail").c_str(), nullptr), kSuccess);
  EXPECT_EQ(asked.about.size(), 2u);
  EXPECT_EQ(GetLastError(), kUntouched);
}

}  // namespace
}  // namespace clus::test
