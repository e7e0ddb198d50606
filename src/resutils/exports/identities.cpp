// The exported functions that identify, compare and duplicate cluster objects, and find the core resources.
#include <cstdio>

#include "base/guid_text.hpp"
#include "resutils/registry.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

template <class Handle>
Result<bool> have_same_name(Handle a, Handle b) {
  const auto first = name_of(a), second = name_of(b);
  if (!first || !second) return first ? second.error() : first.error();
  return same_name(*first, *second);
}

template <class Question>
BOOL answer_yes_or_no(const Question& question) {
  return guard_value(false, question) ? TRUE : FALSE;
}

// Opens a second handle to a group or resource, using the object's ID.
template <class Handle>
DWORD duplicate(Handle object, Handle* copy, HCLUSTER(WINAPI* cluster_of)(Handle), DWORD id_code,
                Handle(WINAPI* open)(HCLUSTER, LPCWSTR, DWORD, DWORD*)) {
  return guard([&]() -> Status {
    if (!copy) return Error::InvalidParameter;
    *copy = nullptr;
    const auto cluster = opened(cluster_of(object));
    const auto id = cluster ? ask_text(object, id_code) : cluster.error();
    if (!id) return id.error();
    *copy = open(cluster->get(), id->c_str(), kAnyAccess, nullptr);
    return *copy ? Error::None : last_error();
  });
}

Result<GUID> parse_guid(const Text& text) {
  const auto utf8 = narrow(text);
  const auto guid = utf8 ? clus::parse_guid<GUID>(*utf8) : std::nullopt;
  if (!guid) return Error::InvalidData;
  return *guid;
}

// Returns a string value of the cluster's root registry key, or an empty string if the value is missing.
Result<Text> root_text(HCLUSTER cluster, LPCWSTR name) {
  const auto root = opened(GetClusterKey(cluster, KEY_QUERY_VALUE));
  const auto value = root ? read_value(root->get(), name) : root.error();
  if (!value && value.error() != Error::FileNotFound) return value.error();
  return value ? text_of(value->data) : Text();
}

Result<Text> quorum_resource_name(HCLUSTER cluster) {
  Text device;
  return read_name([&](LPWSTR name, DWORD* cch) {
    auto cch_device = static_cast<DWORD>(device.size() + 1);
    DWORD kind = 0;
    const DWORD code = GetClusterQuorumResource(cluster, name, cch, device.data(), &cch_device, &kind);
    if (code == ERROR_MORE_DATA) device.resize(cch_device);
    return code;
  });
}

// Opens the resource `name`. Returns a null handle if the name is empty, which means that the cluster has no such
// resource.
Result<Closing<HRESOURCE>> open_if_named(HCLUSTER cluster, const Result<Text>& name, DWORD access) {
  if (!name) return name.error();
  return name->empty() ? Closing<HRESOURCE>() : open_resource(cluster, *name, access);
}

// Returns the resource types that implement a cluster role, or an empty list for an invalid role.
std::vector<LPCWSTR> types_of_role(CLUSTER_ROLE role) {
  switch (role) {
    case ClusterRoleDHCP:
      return {CLUS_RESTYPE_NAME_DHCP};
    case ClusterRoleDTC:
      return {CLUS_RESTYPE_NAME_MSDTC};
    case ClusterRoleFileServer:
      return {CLUS_RESTYPE_NAME_FILESERVER, CLUS_RESTYPE_NAME_FILESHR};
    case ClusterRoleGenericApplication:
      return {CLUS_RESTYPE_NAME_GENAPP};
    case ClusterRoleGenericScript:
      return {CLUS_RESTYPE_NAME_GENSCRIPT};
    case ClusterRoleGenericService:
      return {CLUS_RESTYPE_NAME_GENSVC};
    case ClusterRoleISCSINameServer:
      return {CLUS_RESTYPE_NAME_ISNS};
    case ClusterRoleMSMQ:
      return {CLUS_RESTYPE_NAME_NEW_MSMQ, CLUS_RESTYPE_NAME_MSMQ};
    case ClusterRoleNFS:
      return {CLUS_RESTYPE_NAME_NFS};
    case ClusterRolePrintServer:
      return {CLUS_RESTYPE_NAME_PRTSPLR};
    case ClusterRoleStandAloneNamespaceServer:
    case ClusterRoleDistributedFileSystem:
      return {CLUS_RESTYPE_NAME_DFS};
    case ClusterRoleVolumeShadowCopyServiceTask:
      return {CLUS_RESTYPE_NAME_VSSTASK};
    case ClusterRoleWINS:
      return {CLUS_RESTYPE_NAME_WINS};
    case ClusterRoleTaskScheduler:
      return {CLUS_RESTYPE_NAME_TASKSCHEDULER};
    case ClusterRoleNetworkFileSystem:
      return {CLUS_RESTYPE_NAME_NETWORK_FILE_SYSTEM};
    case ClusterRoleDFSReplicatedFolder:
      return {CLUS_RESTYPE_NAME_DFSR};
    case ClusterRoleDistributedNetworkName:
      return {CLUS_RESTYPE_NAME_DNN};
    case ClusterRoleFileShare:
      return {CLUS_RESTYPE_NAME_FILESHR};
    case ClusterRoleFileShareWitness:
      return {CLUS_RESTYPE_NAME_FSWITNESS};
    case ClusterRoleHardDisk:
    case ClusterRolePhysicalDisk:
      return {CLUS_RESTYPE_NAME_PHYS_DISK};
    case ClusterRoleIPAddress:
      return {CLUS_RESTYPE_NAME_IPADDR};
    case ClusterRoleIPV6Address:
      return {CLUS_RESTYPE_NAME_IPV6_NATIVE};
    case ClusterRoleIPV6TunnelAddress:
      return {CLUS_RESTYPE_NAME_IPV6_TUNNEL};
    case ClusterRoleISCSITargetServer:
      return {CLUS_RESTYPE_NAME_ISCSITARGET};
    case ClusterRoleNetworkName:
      return {CLUS_RESTYPE_NAME_NETNAME};
    case ClusterRoleSODAFileServer:
      return {CLUS_RESTYPE_NAME_SODAFILESERVER};
    case ClusterRoleStoragePool:
      return {CLUS_RESTYPE_NAME_STORAGE_POOL};
    case ClusterRoleVirtualMachine:
      return {CLUS_RESTYPE_NAME_VM};
    case ClusterRoleVirtualMachineConfiguration:
      return {CLUS_RESTYPE_NAME_VM_CONFIG};
    case ClusterRoleVirtualMachineReplicaBroker:
      return {CLUS_RESTYPE_NAME_VMREPLICA_BROKER};
  }
  return {};
}

}  // namespace

BOOL WINAPI ResUtilResourcesEqual(HRESOURCE hSelf, HRESOURCE hResource) {
  return answer_yes_or_no([&] { return have_same_name(hSelf, hResource); });
}

DWORD WINAPI ResUtilGroupsEqual(HGROUP hSelf, HGROUP hGroup, BOOL* pEqual) {
  return guard([&]() -> Status {
    if (!pEqual) return Error::InvalidParameter;
    const auto same = have_same_name(hSelf, hGroup);
    *pEqual = same && *same;
    return same.error();
  });
}

BOOL WINAPI ResUtilResourceTypesEqual(LPCWSTR lpszResourceTypeName, HRESOURCE hResource) {
  return answer_yes_or_no(
      [&] { return lpszResourceTypeName ? has_type(hResource, lpszResourceTypeName) : Error::InvalidParameter; });
}

BOOL WINAPI ResUtilIsResourceClassEqual(PCLUS_RESOURCE_CLASS_INFO prci, HRESOURCE hResource) {
  return answer_yes_or_no([&] { return prci ? has_class(hResource, *prci) : Error::InvalidParameter; });
}

DWORD WINAPI ResUtilGetResourceName(HRESOURCE hResource, PWSTR pszResourceName, DWORD* pcchResourceNameInOut) {
  return guard([&]() -> Status {
    const auto name = name_of(hResource);
    return name ? put_text(*name, pszResourceName, pcchResourceNameInOut) : name.error();
  });
}

DWORD WINAPI ResUtilDupResource(HRESOURCE resource, HRESOURCE* copy) {
  return duplicate(resource, copy, GetClusterFromResource, CLUSCTL_RESOURCE_GET_ID, OpenClusterResourceEx);
}

DWORD WINAPI ResUtilDupGroup(HGROUP group, HGROUP* copy) {
  return duplicate(group, copy, GetClusterFromGroup, CLUSCTL_GROUP_GET_ID, OpenClusterGroupEx);
}

DWORD WINAPI ResUtilGetClusterGroupType(HGROUP hGroup, CLUSGROUP_TYPE* groupType) {
  return guard([&]() -> Status {
    const auto type = groupType ? type_of(hGroup) : Error::InvalidParameter;
    if (type) *groupType = *type;
    return type.error();
  });
}

DWORD WINAPI ResUtilGetClusterId(HCLUSTER hCluster, GUID* guid) {
  return guard([&]() -> Status {
    const auto text = guid ? root_text(hCluster, CLUSAPI_TEXT("ClusterInstanceID")) : Error::InvalidParameter;
    const auto id = text ? parse_guid(*text) : text.error();
    if (id) *guid = *id;
    return id.error();
  });
}

HGROUP WINAPI ResUtilGetCoreGroup(HCLUSTER hCluster) {
  return guard_value<HGROUP>(nullptr, [&]() -> Result<HGROUP> {
    const auto names = names_in(hCluster, CLUSTER_ENUM_GROUP);
    if (!names) return names.error();
    for (const Text& name : *names) {
      auto group = opened(OpenClusterGroupEx(hCluster, name.c_str(), kAnyAccess, nullptr));
      const auto type = group ? type_of(group->get()) : group.error();
      if (!type && !is_gone(type.error())) return type.error();
      if (type && *type == ClusGroupTypeCoreCluster) return group->release();
    }
    return Error::GroupNotFound;
  });
}

DWORD WINAPI ResUtilGetCoreClusterResources(HCLUSTER hCluster, HRESOURCE* phClusterNameResource,
                                            HRESOURCE* phClusterIPAddressResource, HRESOURCE* phClusterQuorumResource) {
  if (phClusterIPAddressResource) *phClusterIPAddressResource = nullptr;
  return ResUtilGetCoreClusterResourcesEx(hCluster, phClusterNameResource, phClusterQuorumResource, kAnyAccess);
}

DWORD WINAPI ResUtilGetCoreClusterResourcesEx(HCLUSTER hClusterIn, HRESOURCE* phClusterNameResourceOut,
                                              HRESOURCE* phClusterQuorumResourceOut, DWORD dwDesiredAccess) {
  return guard([&]() -> Status {
    if (phClusterNameResourceOut) *phClusterNameResourceOut = nullptr;
    if (phClusterQuorumResourceOut) *phClusterQuorumResourceOut = nullptr;
    auto name = open_if_named(hClusterIn, root_text(hClusterIn, CLUSAPI_TEXT("ClusterNameResource")), dwDesiredAccess);
    auto quorum = name ? open_if_named(hClusterIn, quorum_resource_name(hClusterIn), dwDesiredAccess) : name.error();
    if (!quorum) return quorum.error();
    if (phClusterNameResourceOut) *phClusterNameResourceOut = name->release();
    if (phClusterQuorumResourceOut) *phClusterQuorumResourceOut = quorum->release();
    return {};
  });
}

CLUSTER_ROLE_STATE WINAPI ResUtilGetClusterRoleState(HCLUSTER hCluster, CLUSTER_ROLE eClusterRole) {
  return guard_value(ClusterRoleUnknown, [&]() -> Result<CLUSTER_ROLE_STATE> {
    const auto types = types_of_role(eClusterRole);
    if (types.empty()) return Error::InvalidParameter;
    for (const LPCWSTR type : types) {
      const auto resources = resources_of_type(hCluster, type);
      if (!resources) return resources.error();
      if (!resources->empty()) return ClusterRoleClustered;
    }
    return ClusterRoleUnclustered;
  });
}
