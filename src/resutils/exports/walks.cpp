// The exported functions that invoke a callback for each resource, group or node.
#include "resutils/callback.hpp"
#include "resutils/objects.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

// Opens each cluster object in `names` and passes its handle to `visit`, skipping `self` and objects deleted meanwhile.
// Stops at the first error, and treats NoMoreItems as success.
template <class Open, class Visit>
Status walk(const Result<std::vector<Text>>& names, const Result<Text>& self, const Open& open, const Visit& visit) {
  if (!names || !self) return names ? self.error() : names.error();
  for (const Text& name : *names) {
    if (same_name(name, *self)) continue;
    const auto object = open(name);
    if (!object && is_gone(object.error())) continue;
    const Error error = object ? error_of(visit(object->get())) : object.error();
    if (error != Error::None) return error == Error::NoMoreItems ? Error::None : error;
  }
  return {};
}

template <class Handle>
Result<Text> name_of_self(Handle self) {
  return self ? name_of(self) : Text();
}

template <class Visit>
Status walk_resources(HCLUSTER cluster, HRESOURCE self, LPCWSTR type, DWORD access, const Visit& visit) {
  return walk(
      type ? resources_of_type(cluster, type) : names_in(cluster, CLUSTER_ENUM_RESOURCE), name_of_self(self),
      [&](const Text& name) { return open_resource(cluster, name, access); }, visit);
}

// Invokes `callback` for each group of the given type, or of any type if `type` is null. Skips `self`.
DWORD walk_groups(HCLUSTER cluster, HGROUP self, const CLUSGROUP_TYPE* type, LPGROUP_CALLBACK_EX callback,
                  void* parameter) {
  const auto open = [&](const Text& name) -> Result<Closing<HGROUP>> {
    auto group = opened(OpenClusterGroupEx(cluster, name.c_str(), kAnyAccess, nullptr));
    if (!group || !type) return group;
    const auto found = type_of(group->get());
    if (!found) return found.error();
    return *found == *type ? std::move(group) : Error::GroupNotFound;
  };
  return guard([&]() -> Status {
    if (!callback) return Error::InvalidParameter;
    return walk(names_in(cluster, CLUSTER_ENUM_GROUP), name_of_self(self), open,
                [&](HGROUP group) { return call_back(callback, cluster, self, group, parameter); });
  });
}

}  // namespace

DWORD WINAPI ResUtilEnumResources(HRESOURCE hSelf, LPCWSTR lpszResTypeName, LPRESOURCE_CALLBACK pResCallBack,
                                  PVOID pParameter) {
  return guard([&]() -> Status {
    const auto cluster = pResCallBack ? open_local_cluster() : Error::InvalidParameter;
    if (!cluster) return cluster.error();
    return walk_resources(cluster->get(), hSelf, lpszResTypeName, kAnyAccess,
                          [&](HRESOURCE resource) { return call_back(pResCallBack, hSelf, resource, pParameter); });
  });
}

DWORD WINAPI ResUtilEnumResourcesEx(HCLUSTER hCluster, HRESOURCE hSelf, LPCWSTR lpszResTypeName,
                                    LPRESOURCE_CALLBACK_EX pResCallBack, PVOID pParameter) {
  return ResUtilEnumResourcesEx2(hCluster, hSelf, lpszResTypeName, pResCallBack, pParameter, kAnyAccess);
}

DWORD WINAPI ResUtilEnumResourcesEx2(HCLUSTER hCluster, HRESOURCE hSelf, LPCWSTR lpszResTypeName,
                                     LPRESOURCE_CALLBACK_EX pResCallBack, PVOID pParameter, DWORD dwDesiredAccess) {
  return guard([&]() -> Status {
    if (!pResCallBack) return Error::InvalidParameter;
    return walk_resources(hCluster, hSelf, lpszResTypeName, dwDesiredAccess, [&](HRESOURCE resource) {
      return call_back(pResCallBack, hCluster, hSelf, resource, pParameter);
    });
  });
}

DWORD WINAPI ResUtilResourceDepEnum(HRESOURCE hSelf, DWORD enumType, LPRESOURCE_CALLBACK_EX pResCallBack,
                                    PVOID pParameter) {
  return guard([&]() -> Status {
    constexpr DWORD kBoth = CLUSTER_RESOURCE_ENUM_DEPENDS | CLUSTER_RESOURCE_ENUM_PROVIDES;
    if (!pResCallBack || (enumType & ~kBoth) != 0) return Error::InvalidParameter;
    const auto cluster = opened(GetClusterFromResource(hSelf));
    if (!cluster) return cluster.error();
    return walk(
        names_in(hSelf, enumType), Text(), [&](const Text& name) { return open_resource(cluster->get(), name); },
        [&](HRESOURCE resource) { return call_back(pResCallBack, cluster->get(), hSelf, resource, pParameter); });
  });
}

DWORD WINAPI ResUtilEnumGroups(HCLUSTER hCluster, HGROUP hSelf, LPGROUP_CALLBACK_EX pResCallBack, PVOID pParameter) {
  return walk_groups(hCluster, hSelf, nullptr, pResCallBack, pParameter);
}

DWORD WINAPI ResUtilEnumGroupsEx(HCLUSTER hCluster, HGROUP hSelf, CLUSGROUP_TYPE groupType,
                                 LPGROUP_CALLBACK_EX pResCallBack, PVOID pParameter) {
  return walk_groups(hCluster, hSelf, &groupType, pResCallBack, pParameter);
}

DWORD WINAPI ResUtilNodeEnum(HCLUSTER hCluster, LPNODE_CALLBACK pNodeCallBack, PVOID pParameter) {
  return guard([&]() -> Status {
    if (!pNodeCallBack) return Error::InvalidParameter;
    return walk(
        names_in(hCluster, CLUSTER_ENUM_NODE), Text(),
        [&](const Text& name) { return opened(OpenClusterNodeEx(hCluster, name.c_str(), kAnyAccess, nullptr)); },
        [&](HNODE node) { return call_back(pNodeCallBack, hCluster, node, GetClusterNodeState(node), pParameter); });
  });
}
