#pragma once
// What the groups, resources, networks and interfaces of a cluster have in common as handles: opening, closing, and the
// cluster they belong to.
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "model/state/objects/object_names.hpp"

namespace clus::api {

// Below which key of the registry an object is found, and what is said when it is not.
struct Lookup {
  model::ObjectKind kind;
  Error missing;
};

template <class T>
Result<void*> open_object(HCLUSTER hCluster, LPCWSTR name, const Access& access, const Lookup& lookup) {
  const auto text = read_text(name, kNameLimit);
  if (!text) return text.error();
  const auto cluster = standing(cluster_of(hCluster));
  if (!cluster) return cluster.error();
  const auto granted = access_through(**cluster, access);
  if (!granted) return granted.error();
  const auto found = model::find_object((*cluster)->model(), (*cluster)->id(), lookup.kind, *text);
  if (!found) return found.error();
  if (!*found)
    return cause::keep(lookup.missing,
                       *text + " is not among the " + model::holder_name(lookup.kind) + " of the cluster.");
  return open_handle<T>(*cluster, (*found)->name, (*found)->text("Name"), granted->writable);
}

template <class T, class Handle>
Handle open_plain(HCLUSTER hCluster, LPCWSTR name, const Lookup& lookup) {
  return guard_handle<Handle>([&] { return open_object<T>(hCluster, name, Access{GENERIC_ALL, true}, lookup); });
}

// With an access to ask for; no more is granted than the cluster's handle has.
template <class T, class Handle>
Handle open_ex(HCLUSTER hCluster, LPCWSTR name, DWORD desired, DWORD* granted, const Lookup& lookup) {
  return guard_handle<Handle>([&]() -> Result<void*> {
    auto access = read_access(desired);
    if (!access) return access.error();
    const auto cluster = cluster_of(hCluster);
    if (!cluster) return cluster.error();
    access = access_through(**cluster, *access);
    if (!access) return access.error();
    auto handle = open_object<T>(hCluster, name, *access, lookup);
    if (handle && granted) *granted = access->granted;
    return handle;
  });
}

template <class T>
BOOL close_object(const void* handle) {
  return guard_value<BOOL>(FALSE, [&]() -> Result<BOOL> {
    if (!process().handles.remove<T>(handle)) return Error::InvalidHandle;
    return TRUE;
  });
}

// Another instance of the cluster handle from which an object was opened.
template <class T>
HCLUSTER cluster_from(const void* handle) {
  return guard_handle<HCLUSTER>([&]() -> Result<void*> {
    const auto object = standing(object_of<T>(handle));
    if (!object) return object.error();
    const auto& cluster = *(*object)->cluster;
    return open_handle<ClusterObject>(cluster.engine, cluster.id(), cluster.writable, cluster.connection, cluster.by_node, true);
  });
}

// Gives an object another name.
template <class T>
DWORD rename_object(const void* handle, LPCWSTR name,
                    Status (*rename)(model::Context, const std::string&, const std::string&, const std::string&)) {
  return guard([&]() -> Status {
    const auto text = read_text(name, kNameLimit);
    if (!text) return text.error();
    const auto object = standing(changeable_object<T>(handle));
    if (!object) return object.error();
    const auto& cluster = *(*object)->cluster;
    return rename(cluster.model(), cluster.id(), (*object)->id, *text);
  });
}

}  // namespace clus::api
