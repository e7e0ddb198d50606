// Keys of the cluster registry: open, create, delete, list, describe. Their values: key_value.cpp.
#include "api/edge/guard.hpp"
#include "api/registry/key_object.hpp"
#include "api/edge/text_io.hpp"
#include "engine/name_match.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/refusals.hpp"

using namespace clus;
using namespace clus::api;
namespace registry = clus::model::registry;

namespace {

// The key of an object: `path` below the root. `missing`: what is said when the object is no more.
Result<void*> open_object_key(const std::shared_ptr<ClusterObject>& cluster, const std::string& path, REGSAM desired,
                              bool writable, Error missing) {
  if (const auto view = cluster->look(); !view) return view.error();
  const auto root = registry::open_root(cluster->model(), cluster->id());
  if (!root) return root.error();
  auto key = registry::open(cluster->model(), *root, path);
  if (!key) return key.error() == Error::FileNotFound ? missing : key.error();
  return open_key(cluster, std::move(*key), desired, writable);
}

template <class T>
HKEY key_of_object(const void* handle, model::ObjectKind kind, REGSAM desired, Error missing) {
  return guard_handle<HKEY>([&]() -> Result<void*> {
    const auto object = object_of<T>(handle);
    if (!object) return object.error();
    return open_object_key((*object)->cluster, model::object_path(kind, (*object)->id), desired,
                           (*object)->writable, missing);
  });
}

// Options are ignored (MS-CMRP 3.1.4.2.30): no key is volatile.
LONG create_key(HKEY hKey, LPCWSTR lpszSubKey, REGSAM samDesired, PHKEY phkResult, LPDWORD lpdwDisposition) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!lpszSubKey || !phkResult) return Error::InvalidParameter;
    const auto subkey = read_path(lpszSubKey);
    if (!subkey) return subkey.error();
    const auto key = key_of(hKey, 0);
    if (!key) return key.error();
    const bool may_create = ((*key)->access & KEY_CREATE_SUB_KEY) != 0;
    registry::Opened opened;
    if (may_create) {
      auto made = registry::create((*key)->model(), (*key)->key(), *subkey);
      if (!made) return made.error();
      opened = std::move(*made);
    } else {
      auto there = registry::open((*key)->model(), (*key)->key(), *subkey);
      if (!there) return there.error() == Error::FileNotFound ? Error::AccessDenied : there.error();
      opened.key = std::move(*there);
    }
    const auto handle = open_key((*key)->cluster, std::move(opened.key), samDesired, (*key)->writable);
    if (!handle) return handle.error();
    *phkResult = static_cast<HKEY>(*handle);
    if (lpdwDisposition) *lpdwDisposition = opened.is_new ? REG_CREATED_NEW_KEY : REG_OPENED_EXISTING_KEY;
    return {};
  }));
}

LONG delete_key(HKEY hKey, LPCWSTR lpszSubKey) {
  return static_cast<LONG>(guard([&]() -> Status {
    const auto subkey = read_path(lpszSubKey);
    if (!subkey) return subkey.error();
    const auto key = changeable_key(hKey);
    if (!key) return key.error();
    return registry::remove((*key)->model(), (*key)->key(), *subkey);
  }));
}

// A null key is the root of the local cluster, for this call.
Result<registry::Subkey> subkey_at(HKEY hKey, DWORD index) {
  if (hKey) {
    const auto key = key_of(hKey, KEY_ENUMERATE_SUB_KEYS);
    if (!key) return key.error();
    return (*key)->reader.subkey_at((*key)->model(), index);
  }
  const auto engine = process().engine();
  if (!engine) return engine.error();
  const auto id = (*engine)->find("");
  if (!id) return id.error();
  const auto views = (*engine)->views(*id);
  if (const auto view = engine::settled_view(**engine, *views)) {
    if (const Status runs = engine::check_local_node(**engine, *view); !runs) return runs.error();
    if (const Status met = meet_faults(**engine, *view); !met) return met.error();
  }
  auto root = registry::open_root((*engine)->model(), *id);
  if (!root) return root.error();
  return registry::KeyReader(std::move(*root)).subkey_at((*engine)->model(), index);
}

template <class T>
void store_if(T* out, auto value) {
  if (out) *out = static_cast<T>(value);
}

}  // namespace

// ---- keys of objects ----------------------------------------------------------------------------------------------

HKEY WINAPI GetClusterKey(HCLUSTER hCluster, REGSAM samDesired) {
  return guard_handle<HKEY>([&]() -> Result<void*> {
    const auto cluster = cluster_of(hCluster);
    if (!cluster) return cluster.error();
    return open_object_key(*cluster, "", samDesired, (*cluster)->writable, Error::RpcServerUnavailable);
  });
}

HKEY WINAPI GetClusterNodeKey(HNODE hNode, REGSAM samDesired) {
  return guard_handle<HKEY>([&]() -> Result<void*> {
    const auto node = node_of(hNode);
    if (!node) return node.error();
    return open_object_key((*node)->cluster, model::node_path((*node)->number), samDesired, (*node)->writable,
                           Error::NodeNotFound);
  });
}

HKEY WINAPI GetClusterGroupKey(HGROUP hGroup, REGSAM samDesired) {
  return key_of_object<GroupObject>(hGroup, model::ObjectKind::Group, samDesired, model::refusal::kGroupGone);
}

HKEY WINAPI GetClusterResourceKey(HRESOURCE hResource, REGSAM samDesired) {
  return key_of_object<ResourceObject>(hResource, model::ObjectKind::Resource, samDesired, model::refusal::kResourceGone);
}

HKEY WINAPI GetClusterNetworkKey(HNETWORK hNetwork, REGSAM samDesired) {
  return key_of_object<NetworkObject>(hNetwork, model::ObjectKind::Network, samDesired, model::refusal::kNetworkGone);
}

HKEY WINAPI GetClusterNetInterfaceKey(HNETINTERFACE hNetInterface, REGSAM samDesired) {
  return key_of_object<NetInterfaceObject>(hNetInterface, model::ObjectKind::Interface, samDesired, Error::InterfaceNotFound);
}

HKEY WINAPI GetClusterResourceTypeKey(HCLUSTER hCluster, LPCWSTR lpszTypeName, REGSAM samDesired) {
  return guard_handle<HKEY>([&]() -> Result<void*> {
    const auto name = read_text(lpszTypeName, kNameLimit);
    if (!name) return name.error();
    const auto cluster = cluster_of(hCluster);
    if (!cluster) return cluster.error();
    if (name->empty() || name->find('\\') != std::string::npos) return Error::ResourceTypeNotFound;
    return open_object_key(*cluster, model::object_path(model::ObjectKind::ResourceType, *name), samDesired,
                           (*cluster)->writable, Error::ResourceTypeNotFound);
  });
}

// ---- keys ---------------------------------------------------------------------------------------------------------

LONG WINAPI ClusterRegCloseKey(HKEY hKey) {
  return static_cast<LONG>(guard([&]() -> Status {
    return process().handles.remove<KeyObject>(hKey) ? Error::None : Error::InvalidHandle;
  }));
}

LONG WINAPI ClusterRegOpenKey(HKEY hKey, LPCWSTR lpszSubKey, REGSAM samDesired, PHKEY phkResult) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!phkResult) return Error::InvalidParameter;
    const auto subkey = read_path(lpszSubKey);
    if (!subkey) return subkey.error();
    const auto key = key_of(hKey, 0);
    if (!key) return key.error();
    auto opened = registry::open((*key)->model(), (*key)->key(), *subkey);
    if (!opened) return opened.error();
    const auto handle = open_key((*key)->cluster, std::move(*opened), samDesired, (*key)->writable);
    if (!handle) return handle.error();
    *phkResult = static_cast<HKEY>(*handle);
    return {};
  }));
}

LONG WINAPI ClusterRegCreateKey(HKEY hKey, LPCWSTR lpszSubKey, DWORD, REGSAM samDesired, LPSECURITY_ATTRIBUTES,
                                PHKEY phkResult, LPDWORD lpdwDisposition) {
  return create_key(hKey, lpszSubKey, samDesired, phkResult, lpdwDisposition);
}

LONG WINAPI ClusterRegCreateKeyEx(HKEY hKey, LPCWSTR lpszSubKey, DWORD, REGSAM samDesired, LPSECURITY_ATTRIBUTES,
                                  PHKEY phkResult, LPDWORD lpdwDisposition, LPCWSTR lpszReason) {
  log_reason("ClusterRegCreateKeyEx", hKey, lpszReason);
  return create_key(hKey, lpszSubKey, samDesired, phkResult, lpdwDisposition);
}

LONG WINAPI ClusterRegDeleteKey(HKEY hKey, LPCWSTR lpszSubKey) { return delete_key(hKey, lpszSubKey); }

LONG WINAPI ClusterRegDeleteKeyEx(HKEY hKey, LPCWSTR lpszSubKey, LPCWSTR lpszReason) {
  log_reason("ClusterRegDeleteKeyEx", hKey, lpszReason);
  return delete_key(hKey, lpszSubKey);
}

LONG WINAPI ClusterRegEnumKey(HKEY hKey, DWORD dwIndex, LPWSTR lpszName, LPDWORD lpcchName, PFILETIME lpftLastWriteTime) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!lpcchName) return Error::InvalidParameter;
    const auto subkey = subkey_at(hKey, dwIndex);
    if (!subkey) return subkey.error();
    const Status copied = copy_out(subkey->name, lpszName, lpcchName);
    if (copied && lpftLastWriteTime) *lpftLastWriteTime = to_filetime(subkey->written_ms);
    return copied;
  }));
}

LONG WINAPI ClusterRegQueryInfoKey(HKEY hKey, LPDWORD lpcSubKeys, LPDWORD lpcchMaxSubKeyLen, LPDWORD lpcValues,
                                   LPDWORD lpcchMaxValueNameLen, LPDWORD lpcbMaxValueLen, LPDWORD lpcbSecurityDescriptor,
                                   PFILETIME lpftLastWriteTime) {
  return static_cast<LONG>(guard([&]() -> Status {
    const auto key = key_of(hKey, KEY_QUERY_VALUE);
    if (!key) return key.error();
    const auto summary = (*key)->reader.summary((*key)->model());
    if (!summary) return summary.error();
    if (lpcbSecurityDescriptor) {
      const auto descriptor = descriptor_of(**key);
      if (!descriptor) return descriptor.error();
      store_if(lpcbSecurityDescriptor, descriptor->size());
    }
    store_if(lpcSubKeys, summary->subkeys);
    store_if(lpcchMaxSubKeyLen, summary->longest_subkey);
    store_if(lpcValues, summary->values);
    store_if(lpcchMaxValueNameLen, summary->longest_value_name);
    store_if(lpcbMaxValueLen, summary->largest_value);
    if (lpftLastWriteTime) *lpftLastWriteTime = to_filetime(summary->written_ms);
    return {};
  }));
}

// Every change has been made durable before its call returned: there is nothing left to write.
LONG WINAPI ClusterRegSyncDatabase(HCLUSTER hCluster, DWORD flags) {
  return static_cast<LONG>(guard([&]() -> Status {
    if ((flags & ~static_cast<DWORD>(CLUSREG_DATABASE_SYNC_WRITE_TO_ALL_NODES)) != 0) return Error::InvalidParameter;
    const auto cluster = cluster_of(hCluster);
    if (!cluster) return cluster.error();
    return (*cluster)->look().error();
  }));
}
