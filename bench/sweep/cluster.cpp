// Many clusters, many nodes, and what is done again and again to one cluster.
#include "scene.hpp"

namespace clus::bench {
namespace {

void many_clusters(Scene& s) {
  std::vector<HCLUSTER> all(s.n), opened(s.n);
  s.each(
      "CreateCluster",
      [&](int i) {
        PCWSTR node = s.name("Host", i);
        CREATE_CLUSTER_CONFIG config = {};
        config.dwVersion = CLUSAPI_VERSION;
        config.managementPointType = i % 2 ? CLUSTER_MGMT_POINT_TYPE_CNO : CLUSTER_MGMT_POINT_TYPE_NONE;
        config.lpszClusterName = s.name("C", i);
        config.cNodes = 1;
        config.ppszNodeNames = &node;
        return all[i] =
                   i % 2 ? CreateCluster(&config, nullptr, nullptr) : CreateClusterCNOless(&config, nullptr, nullptr);
      },
      grows::kBlock);
  s.each("OpenCluster", [&](int i) {
    return opened[i] = i % 2 ? OpenCluster(s.name("C", i)) : OpenClusterEx(s.name("Host", i), GENERIC_ALL, nullptr);
  });
  s.each("CloseCluster", [&](int i) { return holds(CloseCluster(opened[i])); });
  s.each("GetClusterInformation",
         [&](int i) { return GetClusterInformation(all[i], s.text.data(), s.room(), nullptr); });
  s.each("GetNodeClusterState", [&](int i) { return GetNodeClusterState(s.name("Host", i), s.room()); });
  s.each("the cloud and the kind of name", [&](int i) {
    PCWSTR node = s.name("Host", i);
    CLUSTER_CLOUD_TYPE cloud = {};
    CLUSTER_MGMT_POINT_RESTYPE type = {};
    DetermineCNOResTypeFromCluster(all[i], &type);  // not every cluster has a name
    return DetermineCNOResTypeFromNodelist(1, &node, &type) | DetermineClusterCloudTypeFromCluster(all[i], &cloud) |
           DetermineClusterCloudTypeFromNodelist(1, &node, &cloud) | GetNodeCloudTypeDW(node, s.room());
  });
  s.each("CreateClusterNameAccount", [&](int i) {
    CREATE_CLUSTER_NAME_ACCOUNT account = {};
    account.dwVersion = CLUSAPI_VERSION;
    account.lpszClusterName = s.name("C", i);
    account.managementPointResType = CLUSTER_MGMT_POINT_RESTYPE_DNN;
    return CreateClusterNameAccount(all[i], &account, nullptr, nullptr);
  });
  s.each("RemoveClusterNameAccount", [&](int i) { return RemoveClusterNameAccount(all[i], FALSE); });
  s.each(
      "SetClusterName",
      [&](int i) {
        const DWORD status =
            i % 2 ? SetClusterName(all[i], s.name("D", i)) : SetClusterNameEx(all[i], s.name("D", i), kReason);
        return status == ERROR_RESOURCE_PROPERTIES_STORED ? ERROR_SUCCESS : status;
      },
      grows::kAllClusters);
  s.each(
      "DestroyCluster", [&](int i) { return DestroyCluster(all[i], nullptr, nullptr, FALSE); }, grows::kNames);
  for (HCLUSTER cluster : all) CloseCluster(cluster);
}

void ask_interfaces(Scene& s, const std::vector<HNODE>& nodes) {
  constexpr PCWSTR kNetwork = u"Cluster Network 1";
  std::vector<Text> names(s.n);
  s.each("GetClusterNetInterface", [&](int i) {
    const DWORD status =
        i % 2 ? GetClusterNetInterface(s.cluster, s.name("Added", i), kNetwork, s.text.data(), s.room())
              : GetClusterNetInterfaceEx(s.cluster, s.name("Added", i), kNetwork, s.text.data(), s.room());
    names[i] = s.text.data();
    return status;
  });
  s.each("ClusterNetInterfaceOpenEnum of a node", [&](int i) {
    const auto item = [&](auto list, DWORD at) { return ClusterNetInterfaceEnum(list, at, s.text.data(), s.room()); };
    return read_list(
        ClusterNetInterfaceOpenEnum(s.cluster, s.name("Added", i), kNetwork), [](auto) { return 1U; }, item,
        ClusterNetInterfaceCloseEnum);
  });
  s.each("ClusterNodeOpenEnum", [&](int i) {
    if (i % 2)
      return read_names(s, ClusterNodeOpenEnum(nodes[i], CLUSTER_NODE_ENUM_NETINTERFACES), ClusterNodeGetEnumCount,
                        ClusterNodeEnum, ClusterNodeCloseEnum);
    return read_items<CLUSTER_ENUM_ITEM>(s, ClusterNodeOpenEnumEx(nodes[i], CLUSTER_NODE_ENUM_NETINTERFACES, nullptr),
                                         ClusterNodeGetEnumCountEx, ClusterNodeEnumEx, ClusterNodeCloseEnumEx);
  });
  s.each("open an interface and ask for its state", [&](int i) {
    HNETINTERFACE one = i % 2 ? OpenClusterNetInterface(s.cluster, names[i].c_str())
                              : OpenClusterNetInterfaceEx(s.cluster, names[i].c_str(), GENERIC_ALL, nullptr);
    return holds(GetClusterNetInterfaceState(one) == ClusterNetInterfaceUp &&
                 CloseCluster(GetClusterFromNetInterface(one)) &&
                 ClusterRegCloseKey(GetClusterNetInterfaceKey(one, KEY_READ)) == 0 && CloseClusterNetInterface(one));
  });
  s.each("open a network and ask for its state", [&](int i) {
    HNETWORK one = i % 2 ? OpenClusterNetwork(s.cluster, kNetwork)
                         : OpenClusterNetworkEx(s.cluster, kNetwork, GENERIC_ALL, nullptr);
    return holds(GetClusterNetworkState(one) == ClusterNetworkUp && CloseCluster(GetClusterFromNetwork(one)) &&
                 GetClusterNetworkId(one, s.text.data(), s.room()) == 0 &&
                 ClusterRegCloseKey(GetClusterNetworkKey(one, KEY_READ)) == 0 && CloseClusterNetwork(one));
  });
  HNETWORK network = OpenClusterNetwork(s.cluster, kNetwork);
  s.once("ClusterNetworkOpenEnum", [&] {
    return read_names(s, ClusterNetworkOpenEnum(network, CLUSTER_NETWORK_ENUM_NETINTERFACES),
                      ClusterNetworkGetEnumCount, ClusterNetworkEnum, ClusterNetworkCloseEnum);
  });
  s.each("SetClusterNetworkName", [&](int i) {
    return i % 2 ? SetClusterNetworkName(network, s.name("Net", i))
                 : SetClusterNetworkNameEx(network, s.name("Net", i), kReason);
  });
}

void many_nodes(Scene& s) {
  std::vector<HNODE> all(s.n);
  s.each("AddClusterNode", [&](int i) {
    PCWSTR name = s.name("Added", i);
    return all[i] = i % 2 ? AddClusterNode(s.cluster, name, nullptr, nullptr)
                          : AddClusterNodeEx(s.cluster, name, 0, nullptr, nullptr);
  });
  s.each("open a node and ask for its state", [&](int i) {
    HNODE node = i % 3 == 0   ? OpenClusterNode(s.cluster, s.name("Added", i))
                 : i % 3 == 1 ? OpenClusterNodeEx(s.cluster, s.name("Added", i), GENERIC_ALL, nullptr)
                              : OpenClusterNodeById(s.cluster, i + 1);
    return holds(GetClusterNodeState(node) == ClusterNodeUp && GetClusterNodeId(node, s.text.data(), s.room()) == 0 &&
                 CloseCluster(GetClusterFromNode(node)) && ClusterRegCloseKey(GetClusterNodeKey(node, KEY_READ)) == 0 &&
                 CloseClusterNode(node));
  });
  s.each("ClusterNodeControl", [&](int i) {
    return ClusterNodeControl(all[i], nullptr, CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES, nullptr, 0, s.text.data(), kRoom,
                              s.room());
  });
  s.each(
      "whether a voter may go",
      [&](int) {
        WCHAR id[] = u"1";
        return ClusterControl(s.cluster, nullptr, CLUSCTL_CLUSTER_CHECK_VOTER_DOWN, id, sizeof id, s.text.data(), kRoom,
                              s.room());
      },
      grows::kVotes);
  s.each("ClusterUpgradeFunctionalLevel",
         [&](int) { return ClusterUpgradeFunctionalLevel(s.cluster, TRUE, nullptr, nullptr); });
  ask_interfaces(s, all);
  HGROUP group = s.group("Role");
  HRESOURCE resource = OpenClusterResource(s.cluster, u"Role");
  s.once("SetClusterGroupNodeList", [&] { return SetClusterGroupNodeList(group, s.n, all.data()); });
  s.each(
      "RemoveClusterResourceNode",
      [&](int i) {
        return i % 2 ? RemoveClusterResourceNode(resource, all[i])
                     : RemoveClusterResourceNodeEx(resource, all[i], kReason);
      },
      grows::kNodes);
  s.each(
      "AddClusterResourceNode",
      [&](int i) {
        return i % 2 ? AddClusterResourceNode(resource, all[i]) : AddClusterResourceNodeEx(resource, all[i], kReason);
      },
      grows::kNodes);
  DestroyClusterGroup(group);
  s.each("PauseClusterNode", [&](int i) {
    return i % 2 ? PauseClusterNode(all[i]) : PauseClusterNodeEx2(all[i], FALSE, 0, nullptr, kReason);
  });
  s.each("ResumeClusterNode", [&](int i) {
    return i % 2 ? ResumeClusterNode(all[i]) : ResumeClusterNodeEx2(all[i], DoNotFailbackGroups, 0, kReason);
  });
  s.each(
      "EvictClusterNode",
      [&](int i) {
        HRESULT cleanup = 0;
        return i % 3 == 0   ? EvictClusterNode(all[i])
               : i % 3 == 1 ? EvictClusterNodeEx(all[i], 60'000, &cleanup)
                            : EvictClusterNodeEx2(all[i], 60'000, &cleanup, kReason);
      },
      grows::kNodes);
}

void many_accounts(Scene& s) {
  const auto set = [&](int i, DWORD kind) {
    return ClusterSetAccountAccess(s.cluster, s.name("S-1-5-21-1-2-3-", i), CLUSAPI_READ_ACCESS, kind);
  };
  s.each(
      "ClusterSetAccountAccess", [&](int i) { return set(i, CLUSTER_SET_ACCESS_TYPE_ALLOWED); }, grows::kDescriptor);
  s.each(
      "the same to delete", [&](int i) { return set(i, CLUSTER_DELETE_ACCESS_CONTROL_ENTRY); }, grows::kDescriptor);
}

}  // namespace

std::vector<Script> cluster_scripts() {
  constexpr int kAddedNodes = 6;  // ten times as many stay below the 64 nodes that AddClusterNode allows
  return {{"clusters", many_clusters}, {"nodes", many_nodes, kAddedNodes}, {"accounts", many_accounts}};
}

}  // namespace clus::bench
