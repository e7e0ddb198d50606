// The exported functions that search the dependencies of a resource.
#include <deque>
#include <set>

#include "resutils/find.hpp"
#include "resutils/objects.hpp"
#include "resutils/path.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

constexpr Error kNotPresent = from_win32(ERROR_RESOURCE_NOT_PRESENT);

// Searches the direct dependencies of `self`, or with `recurse` all breadth-first, and returns the first for which
// `fits` is true. Fails with NoMoreItems if there is no match.
template <class Fits>
Result<Closing<HRESOURCE>> find_dependency(HCLUSTER cluster, HRESOURCE self, bool recurse, DWORD access,
                                           const Fits& fits) {
  auto direct = names_in(self, CLUSTER_RESOURCE_ENUM_DEPENDS);
  if (!direct) return direct.error();
  std::set<Text> seen;
  for (std::deque<Text> next(direct->begin(), direct->end()); !next.empty(); next.pop_front()) {
    if (!seen.insert(next.front()).second) continue;
    auto resource = open_resource(cluster, next.front(), access);
    const Result<bool> is_it = resource ? fits(resource->get()) : resource.error();
    if (!is_it && is_gone(is_it.error())) continue;
    if (!is_it) return is_it.error();
    if (*is_it) return resource;
    if (!recurse) continue;
    const auto further = names_in(resource->get(), CLUSTER_RESOURCE_ENUM_DEPENDS);
    if (!further) return further.error();
    next.insert(next.end(), further->begin(), further->end());
  }
  return Error::NoMoreItems;
}

Result<Closing<HRESOURCE>> find_by_type(HCLUSTER cluster, HANDLE self, LPCWSTR type, bool recurse, DWORD access) {
  if (!type) return Error::InvalidParameter;
  return find_dependency(cluster, static_cast<HRESOURCE>(self), recurse, access,
                         [&](HRESOURCE resource) { return has_type(resource, type); });
}

Result<Closing<HRESOURCE>> find_direct(HANDLE self, LPCWSTR type, DWORD access) {
  const auto cluster = opened(GetClusterFromResource(static_cast<HRESOURCE>(self)));
  if (!cluster) return cluster.error();
  return find_by_type(cluster->get(), self, type, false, access);
}

template <class Find>
HRESOURCE give_resource(const Find& find) {
  return guard_value<HRESOURCE>(nullptr, [&]() -> Result<HRESOURCE> {
    Result<Closing<HRESOURCE>> found = find();
    if (!found) return found.error();
    return found->release();
  });
}

// Copies a string property from the list to the caller's buffer. Does nothing if the caller passed neither buffer nor
// size.
Status put_property(std::string_view list, LPCWSTR name, LPWSTR buffer, DWORD* cch) {
  if (!buffer && !cch) return {};
  const auto value = find_value(list, name, {CLUSPROP_FORMAT_SZ});
  return value ? put_text(text_of(value->data), buffer, cch) : value.error();
}

}  // namespace

HRESOURCE WINAPI ResUtilGetResourceDependency(HANDLE hSelf, LPCWSTR lpszResourceType) {
  return ResUtilGetResourceDependencyEx(hSelf, lpszResourceType, kAnyAccess);
}

HRESOURCE WINAPI ResUtilGetResourceDependencyEx(HANDLE hSelf, LPCWSTR lpszResourceType, DWORD dwDesiredAccess) {
  return give_resource([&] { return find_direct(hSelf, lpszResourceType, dwDesiredAccess); });
}

HRESOURCE WINAPI ResUtilGetResourceDependencyByName(HCLUSTER hCluster, HANDLE hSelf, LPCWSTR lpszResourceType,
                                                    BOOL bRecurse) {
  return ResUtilGetResourceDependencyByNameEx(hCluster, hSelf, lpszResourceType, bRecurse, kAnyAccess);
}

HRESOURCE WINAPI ResUtilGetResourceDependencyByNameEx(HCLUSTER hCluster, HANDLE hSelf, LPCWSTR lpszResourceType,
                                                      BOOL bRecurse, DWORD dwDesiredAccess) {
  return give_resource(
      [&] { return find_by_type(hCluster, hSelf, lpszResourceType, bRecurse != FALSE, dwDesiredAccess); });
}

HRESOURCE WINAPI ResUtilGetResourceDependencyByClass(HCLUSTER hCluster, HANDLE hSelf, PCLUS_RESOURCE_CLASS_INFO prci,
                                                     BOOL bRecurse) {
  return ResUtilGetResourceDependencyByClassEx(hCluster, hSelf, prci, bRecurse, kAnyAccess);
}

HRESOURCE WINAPI ResUtilGetResourceDependencyByClassEx(HCLUSTER hCluster, HANDLE hSelf, PCLUS_RESOURCE_CLASS_INFO prci,
                                                       BOOL bRecurse, DWORD dwDesiredAccess) {
  return give_resource([&]() -> Result<Closing<HRESOURCE>> {
    if (!prci) return Error::InvalidParameter;
    return find_dependency(hCluster, static_cast<HRESOURCE>(hSelf), bRecurse != FALSE, dwDesiredAccess,
                           [&](HRESOURCE resource) { return has_class(resource, *prci); });
  });
}

HRESOURCE WINAPI ResUtilGetResourceNameDependency(LPCWSTR lpszResourceName, LPCWSTR lpszResourceType) {
  return ResUtilGetResourceNameDependencyEx(lpszResourceName, lpszResourceType, kAnyAccess);
}

HRESOURCE WINAPI ResUtilGetResourceNameDependencyEx(LPCWSTR lpszResourceName, LPCWSTR lpszResourceType,
                                                    DWORD dwDesiredAccess) {
  return give_resource([&]() -> Result<Closing<HRESOURCE>> {
    const auto cluster = lpszResourceName ? open_local_cluster() : Error::InvalidParameter;
    const auto self = cluster ? open_resource(cluster->get(), lpszResourceName) : cluster.error();
    if (!self) return self.error();
    return find_direct(self->get(), lpszResourceType, dwDesiredAccess);
  });
}

DWORD WINAPI ResUtilGetResourceDependentIPAddressProps(HRESOURCE hResource, LPWSTR pszAddress, DWORD* pcchAddress,
                                                       LPWSTR pszSubnetMask, DWORD* pcchSubnetMask, LPWSTR pszNetwork,
                                                       DWORD* pcchNetwork) {
  return guard([&]() -> Status {
    const auto cluster = opened(GetClusterFromResource(hResource));
    const auto address = cluster
                             ? find_by_type(cluster->get(), hResource, CLUS_RESTYPE_NAME_IPADDR, false, GENERIC_READ)
                             : cluster.error();
    const auto list = address ? ask(address->get(), CLUSCTL_RESOURCE_GET_PRIVATE_PROPERTIES) : address.error();
    if (!list) return list.error();
    return both(put_property(*list, CLUSREG_NAME_IPADDR_ADDRESS, pszAddress, pcchAddress),
                both(put_property(*list, CLUSREG_NAME_IPADDR_SUBNET_MASK, pszSubnetMask, pcchSubnetMask),
                     put_property(*list, CLUSREG_NAME_IPADDR_NETWORK, pszNetwork, pcchNetwork)));
  });
}

DWORD WINAPI ResUtilFindDependentDiskResourceDriveLetter(HCLUSTER hCluster, HRESOURCE hResource, LPWSTR pszDriveLetter,
                                                         DWORD* pcchDriveLetter) {
  return guard([&]() -> Status {
    const auto disk = find_by_type(hCluster, hResource, CLUS_RESTYPE_NAME_PHYS_DISK, false, GENERIC_READ);
    if (!disk) return disk.error();
    const auto partition = ask_structure<CLUS_PARTITION_INFO>(disk->get(), CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO,
                                                              CLUSPROP_SYNTAX_PARTITION_INFO);
    if (!partition) return partition.error() == Error::NotFound ? kNotPresent : partition.error();
    const Text device = text_of(bytes_at(partition->szDeviceName, sizeof partition->szDeviceName));
    return put_text(device, pszDriveLetter, pcchDriveLetter);
  });
}
