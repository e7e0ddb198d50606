// The WMI methods that create, change and destroy the cluster itself.
#include <nlohmann/json.hpp>

#include "base/ip_address.hpp"
#include "cim/provider/method_call.hpp"
#include "client/test_session.hpp"
#include "tasks/clusters.hpp"
#include "tasks/witness.hpp"

namespace clus::cim {
namespace {

// Exempts this thread, while the returned session exists, from the checks of CreateCluster's COM apartment and of the
// pause before AddNode. On Windows the WMI service makes these calls, so a WMI client is not responsible.
client::TestSession act_as_provider() {
  client::TestSession session;
  session.request("connect directly");
  return session;
}

// Implements CreateCluster and CreateClusterEx. For an IPv6 address, SubnetMasks holds the prefix length.
void create_cluster(MethodCall& call) {
  tasks::ClusterRequest request{call.need("ClusterName").text("ClusterName"), call.need("NodeNames").texts("NodeNames"),
                                call.texts("IPAddresses")};
  const Texts masks = call.texts("SubnetMasks");
  if (masks.size() != request.addresses.size())
    throw Failure(Code::InvalidParameter, "SubnetMasks needs one mask for each of the IPAddresses.");
  for (std::size_t i = 0; i < masks.size(); ++i) {
    const auto prefix = prefix_of(masks[i]);
    request.addresses[i] += '/' + (prefix ? std::to_string(*prefix) : masks[i]);
  }
  if (call.given_number("AdministrativeAccessPoint"))
    request.access_point = call.choice("AdministrativeAccessPoint", 3);
  request.name_type = call.choice("AdministrativeAccessPointResourceType", 2);
  const auto provider = act_as_provider();
  tasks::create_cluster(call.caller(), request);
}

void add_node(MethodCall& call) {
  const auto provider = act_as_provider();
  tasks::add_node(call.caller(), call.connection.cluster(), call.need("NodeName").text("NodeName"),
                  tasks::Defaults::Windows);
}

void clean_up_node(MethodCall& call) {
  const std::string node = call.text("NodeName");
  test_request({}, "computer clear", {{"name", node.empty() ? call.connection.host() : node}, {"administrator", true}});
}

void rename_cluster(MethodCall& call) {
  if (const DWORD code = SetClusterName(call.connection.raw(), call.name("NewName").c_str());
      code != ERROR_RESOURCE_PROPERTIES_STORED)
    check(code);
}

template <bool IsOnlyVote>
void set_quorum_resource(MethodCall& call) {
  tasks::set_witness(call.caller(), call.connection.cluster(),
                     {tasks::WitnessRequest::Kind::Resource, call.need("Resource").text("Resource"),
                      call.text("QuorumPath"), IsOnlyVote});
}

// Implements AddClusterNameAccount(Ex). Credentials are ignored, because the simulated Active Directory checks none.
void add_name_account(MethodCall& call) {
  const WideText name = call.name("Name");
  CREATE_CLUSTER_NAME_ACCOUNT account{};
  account.dwVersion = CLUSAPI_VERSION;
  account.lpszClusterName = name.c_str();
  account.managementPointType = call.given_number("AdministrativeAccessPoint")
                                    ? static_cast<CLUSTER_MGMT_POINT_TYPE>(call.choice("AdministrativeAccessPoint", 3))
                                    : CLUSTER_MGMT_POINT_TYPE_CNO;
  account.managementPointResType =
      static_cast<CLUSTER_MGMT_POINT_RESTYPE>(call.choice("AdministrativeAccessPointResourceType", 2));
  account.bUpgradeVCOs = call.number("upgradeVCOs") != 0;
  check(CreateClusterNameAccount(call.connection.raw(), &account, nullptr, nullptr));
}

constexpr MethodBody kClusterMethods[] = {
    {"Cluster.CreateCluster", create_cluster},
    {"Cluster.CreateClusterEx", create_cluster},
    {"Cluster.AddNode", add_node},
    {"Cluster.EvictNode",
     [](MethodCall& call) { check(EvictClusterNode(call.open(CLUS_OBJECT_NODE, "NodeName").node())); }},
    {"Cluster.DestroyCluster",
     [](MethodCall& call) {
       check(DestroyCluster(call.connection.raw(), nullptr, nullptr, call.number("CleanupAD") != 0));
     }},
    {"Cluster.ForceCleanup", clean_up_node},
    {"Cluster.Rename", rename_cluster},
    {"Cluster.SetMajorityQuorum", set_quorum_resource<false>},
    {"Cluster.SetDiskQuorum", set_quorum_resource<true>},
    {"Cluster.SetNodeMajorityQuorum",
     [](MethodCall& call) { tasks::set_witness(call.caller(), call.connection.cluster(), {}); }},
    {"Cluster.AddClusterNameAccount", add_name_account},
    {"Cluster.AddClusterNameAccountEx", add_name_account}};

}  // namespace

std::span<const MethodBody> cluster_methods() { return kClusterMethods; }

}  // namespace clus::cim
