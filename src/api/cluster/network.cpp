// Networks and network interfaces.
#include "api/edge/open_object.hpp"
#include "model/top/rename.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/status.hpp"

using namespace clus;
using namespace clus::api;

namespace {

constexpr Lookup kNetworks{model::ObjectKind::Network, Error::NetworkNotFound};
constexpr Lookup kNetInterfaces{model::ObjectKind::Interface, Error::InterfaceNotFound};

static_assert(static_cast<int>(NetworkState::Unavailable) == ClusterNetworkUnavailable);
static_assert(static_cast<int>(NetworkState::Up) == ClusterNetworkUp);
static_assert(static_cast<int>(NetworkState::Unavailable) == ClusterNetInterfaceUnavailable);
static_assert(static_cast<int>(NetworkState::Up) == ClusterNetInterfaceUp);

template <class State, class T>
State state_of(const void* handle, State unknown,
               Result<NetworkState> (*ask)(model::Context, const std::string&, const std::string&)) {
  return guard_state(unknown, [&]() -> Result<State> {
    const auto object = standing(object_of<T>(handle));
    if (!object) return object.error();
    const auto& cluster = *(*object)->cluster;
    const auto status = ask(cluster.model(), cluster.id(), (*object)->id);
    if (!status) return status.error();
    return static_cast<State>(*status);
  });
}

// Of a node on a network, by their names; never none. InterfaceNotFound: it has none there.
Result<std::vector<std::string>> interfaces_of(HCLUSTER hCluster, LPCWSTR node, LPCWSTR network) {
  const auto node_name = read_text(node, kNameLimit), network_name = read_text(network, kNameLimit);
  if (!node_name) return node_name.error();
  if (!network_name) return network_name.error();
  const auto cluster = standing(cluster_of(hCluster));
  if (!cluster) return cluster.error();
  if (node_name->empty()) return Error::NodeNotFound;              // to a list an empty name is any
  if (network_name->empty()) return Error::InterfaceNotFound;
  const auto listed = model::list_interfaces((*cluster)->model(), (*cluster)->id(),
                                              name_in_cluster(**cluster, *node_name), *network_name);
  if (!listed) return listed.error() == Error::NetworkNotFound ? Error::InterfaceNotFound : listed.error();
  std::vector<std::string> names;
  for (const auto& interface : *listed) names.push_back(interface.name);
  if (names.empty()) return Error::InterfaceNotFound;
  return names;
}

}  // namespace

HNETWORK WINAPI OpenClusterNetwork(HCLUSTER hCluster, LPCWSTR lpszNetworkName) {
  return open_plain<NetworkObject, HNETWORK>(hCluster, lpszNetworkName, kNetworks);
}

HNETWORK WINAPI OpenClusterNetworkEx(HCLUSTER hCluster, LPCWSTR lpszNetworkName, DWORD dwDesiredAccess, DWORD* lpdwGrantedAccess) {
  return open_ex<NetworkObject, HNETWORK>(hCluster, lpszNetworkName, dwDesiredAccess, lpdwGrantedAccess, kNetworks);
}

BOOL WINAPI CloseClusterNetwork(HNETWORK hNetwork) { return close_object<NetworkObject>(hNetwork); }

HCLUSTER WINAPI GetClusterFromNetwork(HNETWORK hNetwork) { return cluster_from<NetworkObject>(hNetwork); }

HNETINTERFACE WINAPI OpenClusterNetInterface(HCLUSTER hCluster, LPCWSTR lpszInterfaceName) {
  return open_plain<NetInterfaceObject, HNETINTERFACE>(hCluster, lpszInterfaceName, kNetInterfaces);
}

HNETINTERFACE WINAPI OpenClusterNetInterfaceEx(HCLUSTER hCluster, LPCWSTR lpszInterfaceName, DWORD dwDesiredAccess, DWORD* lpdwGrantedAccess) {
  return open_ex<NetInterfaceObject, HNETINTERFACE>(hCluster, lpszInterfaceName, dwDesiredAccess, lpdwGrantedAccess, kNetInterfaces);
}

BOOL WINAPI CloseClusterNetInterface(HNETINTERFACE hNetInterface) { return close_object<NetInterfaceObject>(hNetInterface); }

HCLUSTER WINAPI GetClusterFromNetInterface(HNETINTERFACE hNetInterface) { return cluster_from<NetInterfaceObject>(hNetInterface); }

CLUSTER_NETWORK_STATE WINAPI GetClusterNetworkState(HNETWORK hNetwork) {
  return state_of<CLUSTER_NETWORK_STATE, NetworkObject>(hNetwork, ClusterNetworkStateUnknown, model::network_status);
}

CLUSTER_NETINTERFACE_STATE WINAPI GetClusterNetInterfaceState(HNETINTERFACE hNetInterface) {
  return state_of<CLUSTER_NETINTERFACE_STATE, NetInterfaceObject>(hNetInterface, ClusterNetInterfaceStateUnknown,
                                                                  model::interface_status);
}

DWORD WINAPI GetClusterNetworkId(HNETWORK hNetwork, LPWSTR lpszNetworkId, LPDWORD lpcchName) {
  return guard([&]() -> Status {
    if (!lpcchName) return Error::InvalidParameter;
    const auto network = standing(object_of<NetworkObject>(hNetwork));
    if (!network) return network.error();
    const auto& cluster = *(*network)->cluster;
    const auto status = model::network_status(cluster.model(), cluster.id(), (*network)->id);     // it is still there
    if (!status) return status.error();
    return copy_out((*network)->id, lpszNetworkId, lpcchName);
  });
}

DWORD WINAPI SetClusterNetworkName(HNETWORK hNetwork, LPCWSTR lpszName) {
  return rename_object<NetworkObject>(hNetwork, lpszName, model::rename_network);
}

DWORD WINAPI SetClusterNetworkNameEx(HNETWORK hNetwork, LPCWSTR lpszName, LPCWSTR lpszReason) {
  log_reason("SetClusterNetworkNameEx", hNetwork, lpszReason);
  return rename_object<NetworkObject>(hNetwork, lpszName, model::rename_network);
}

DWORD WINAPI GetClusterNetInterface(HCLUSTER hCluster, LPCWSTR lpszNodeName, LPCWSTR lpszNetworkName,
                                    LPWSTR lpszInterfaceName, LPDWORD lpcchInterfaceName) {
  return guard([&]() -> Status {
    if (!lpcchInterfaceName) return Error::InvalidParameter;
    const auto names = interfaces_of(hCluster, lpszNodeName, lpszNetworkName);
    if (!names) return names.error();
    return copy_out(names->front(), lpszInterfaceName, lpcchInterfaceName);
  });
}

DWORD WINAPI GetClusterNetInterfaceEx(HCLUSTER hCluster, LPCWSTR lpszNodeName, LPCWSTR lpszNetworkName,
                                      LPWSTR lpmszInterfaceNameList, LPDWORD lpcbInterfaceListBufSize) {
  return guard([&]() -> Status {
    if (!lpcbInterfaceListBufSize) return Error::InvalidParameter;
    const auto names = interfaces_of(hCluster, lpszNodeName, lpszNetworkName);
    if (!names) return names.error();
    return copy_out_list(*names, lpmszInterfaceNameList, lpcbInterfaceListBufSize);
  });
}
