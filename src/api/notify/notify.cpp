// Notification ports: create, register, close.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/edge/guard.hpp"
#include "api/notify/notify_port.hpp"
#include "api/edge/text_io.hpp"
#include "base/text.hpp"
#include "model/state/objects/object_names.hpp"

using namespace clus;
using namespace clus::api;
using notify::Registration;
using notify::Version;

namespace {

// What is registered with the handle of an object ends with that; with a cluster's it lasts as long as the port.
Status add(NotifyPortObject& port, const void* handle, const Watched& watched, std::vector<Registration> registrations) {
  const bool ends = watched.type != notify::ObjectType::Cluster;
  std::vector<std::optional<notify::Delivery>> closes;
  for (Registration& registration : registrations) {
    if (ends) registration.handle = handle;
    auto last = told_of_close(watched, registration);
    if (ends || last) closes.push_back(std::move(last));
  }
  const Status added = port.port->add(source_of(watched.cluster), std::move(registrations));
  if (!added) return added;
  port.bind(*watched.cluster);
  for (auto& last : closes) {
    if (const Status following = port.follow(handle, std::move(last)); following) continue;
    port.port->handle_closed(handle, std::nullopt);        // by another thread, just now
    return Error::InvalidHandle;
  }
  return {};
}

bool is_none(const void* handle) { return handle == INVALID_HANDLE_VALUE; }

// A new port, or a further filter for one that there is; its handle. `read` makes the registrations for the cluster.
template <class Read>
Result<void*> create(HCHANGE hChange, HCLUSTER hCluster, Version version, Read&& read) {
  if (is_none(hCluster)) {
    if (!is_none(hChange)) return Error::InvalidParameter;
    return open_handle<NotifyPortObject>(version);
  }
  const auto known = is_none(hChange) ? Result<std::shared_ptr<NotifyPortObject>>(std::make_shared<NotifyPortObject>(version))
                                      : port_of(hChange, version);
  if (!known) return known.error();
  if (const auto cluster = cluster_of(hCluster); !cluster) return cluster.error();
  const auto watched = watched_of(hCluster);
  if (!watched) return watched.error();
  auto registrations = read(*watched);
  if (!registrations) return registrations.error();
  if (const Status added = add(**known, hCluster, *watched, *std::move(registrations)); !added) return added.error();
  return is_none(hChange) ? process().handles.add(*known) : Result<void*>(static_cast<void*>(hChange));
}

// A filter without bits binds the port to its cluster, and no more.
Result<std::vector<Registration>> read_filter(const Watched& cluster, DWORD filter, DWORD_PTR key) {
  if (filter == 0) return std::vector<Registration>();
  auto registration = registration_of(cluster, filter);
  if (!registration) return registration.error();
  registration->notify_key = key;
  return std::vector<Registration>{*std::move(registration)};
}

Result<std::vector<Registration>> read_filters(const Watched& cluster, const NOTIFY_FILTER_AND_TYPE* filters, DWORD count,
                                               DWORD_PTR key) {
  if (count != 0 && !filters) return Error::InvalidParameter;
  if (const Status fits = notify::check_registrations(count); !fits) return fits.error();
  std::vector<Registration> registrations;
  for (DWORD i = 0; i < count; ++i) {
    auto registration = registration_of(cluster, filters[i]);
    if (!registration) return registration.error();
    registration->notify_key = key;
    registrations.push_back(*std::move(registration));
  }
  return registrations;
}

template <class Filter>
Status register_for(HCHANGE hChange, Version version, const Filter& filter, const void* handle, DWORD_PTR key) {
  const auto port = port_of(hChange, version);
  if (!port) return port.error();
  const auto watched = watched_of(handle);
  if (!watched) return watched.error();
  auto registration = registration_of(*watched, filter);
  if (!registration) return registration.error();
  registration->notify_key = key;
  return add(**port, handle, *watched, {*std::move(registration)});
}

Status register_type(HCHANGE hChange, HCLUSTER hCluster, LONGLONG flags, LPCWSTR name, DWORD_PTR key) {
  const auto port = port_of(hChange, Version::Second);
  if (!port) return port.error();
  const auto text = read_text(name, kNameLimit);
  if (!text) return text.error();
  if (const auto cluster = cluster_of(hCluster); !cluster) return cluster.error();
  const auto watched = watched_of(hCluster);
  if (!watched) return watched.error();
  auto registration = registration_of(*watched, NOTIFY_FILTER_AND_TYPE{CLUSTER_OBJECT_TYPE_RESOURCE_TYPE, flags});
  if (!registration) return registration.error();
  const auto type = model::find_object(watched->cluster->model(), watched->cluster->id(),
                                       model::ObjectKind::ResourceType, *text);
  if (!type) return type.error();
  if (!*type) return Error::ResourceTypeNotFound;
  registration->object = fold_case((*type)->name);
  registration->notify_key = key;
  return add(**port, hCluster, *watched, {*std::move(registration)});
}

}  // namespace

HCHANGE WINAPI CreateClusterNotifyPort(HCHANGE hChange, HCLUSTER hCluster, DWORD dwFilter, DWORD_PTR dwNotifyKey) {
  return guard_handle<HCHANGE>([&] {
    return create(hChange, hCluster, Version::First,
                  [&](const Watched& cluster) { return read_filter(cluster, dwFilter, dwNotifyKey); });
  });
}

HCHANGE WINAPI CreateClusterNotifyPortV2(HCHANGE hChange, HCLUSTER hCluster, NOTIFY_FILTER_AND_TYPE* Filters,
                                         DWORD dwFilterCount, DWORD_PTR dwNotifyKey) {
  return guard_handle<HCHANGE>([&] {
    return create(hChange, hCluster, Version::Second,
                  [&](const Watched& cluster) { return read_filters(cluster, Filters, dwFilterCount, dwNotifyKey); });
  });
}

DWORD WINAPI RegisterClusterNotify(HCHANGE hChange, DWORD dwFilterType, HANDLE hObject, DWORD_PTR dwNotifyKey) {
  return guard([&] { return register_for(hChange, Version::First, dwFilterType, hObject, dwNotifyKey); });
}

DWORD WINAPI RegisterClusterNotifyV2(HCHANGE hChange, NOTIFY_FILTER_AND_TYPE Filter, HANDLE hObject, DWORD_PTR dwNotifyKey) {
  return guard([&] { return register_for(hChange, Version::Second, Filter, hObject, dwNotifyKey); });
}

DWORD WINAPI RegisterClusterResourceTypeNotifyV2(HCHANGE hChange, HCLUSTER hCluster, LONGLONG Flags, LPCWSTR resTypeName,
                                                 DWORD_PTR dwNotifyKey) {
  return guard([&] { return register_type(hChange, hCluster, Flags, resTypeName, dwNotifyKey); });
}

BOOL WINAPI CloseClusterNotifyPort(HCHANGE hChange) {
  const DWORD error = guard([&]() -> Status {
    const auto port = process().handles.remove<NotifyPortObject>(hChange);
    if (!port) return Error::InvalidHandle;
    port->port->close();
    return {};
  });
  if (error != ERROR_SUCCESS) set_last_error(error);
  return TRUE;
}

DWORD WINAPI GetNotifyEventHandle(HCHANGE hChange, LPHANDLE lphTargetEvent) {
  return guard([&]() -> Status {
    if (!lphTargetEvent) return Error::InvalidParameter;
    const auto port = process().handles.find<NotifyPortObject>(hChange);
    if (!port) return Error::InvalidHandle;
    const auto handle = port->port->event_handle();
    if (!handle) return handle.error();
    *lphTargetEvent = *handle;
    return {};
  });
}
