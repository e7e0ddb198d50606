#include "api/edge/objects.hpp"

#include <algorithm>

#include "api/edge/strict_mode.hpp"
#include "api/security/rights.hpp"
#include "base/cause.hpp"
#include "clusapi/testing.h"
#include "engine/name_match.hpp"

namespace clus::api {

// A call that is refused meets no fault. One that a fault has delayed may be refused afterwards.
Result<std::shared_ptr<const model::ClusterView>> ClusterObject::look_through_node() const {
  const engine::ExportCall* const function = Call::take_name();
  auto view = engine->look(*views);
  if (view && function && !(*view)->faulty_functions.empty() &&
      connection.obstacle(**view) == model::Connection::Obstacle::None)
    view = engine->look(*views, function, connection.played);
  if (!view) return view;
  if (const Status connected = engine::check_connection(connection, **view); !connected) return connected.error();
  return view;
}

bool ClusterObject::tolerates_use_after_close() const {
  if (has_warned_of_close) return true;
  const Error refused = refuse_if_strict(
      engine->config(), "a call with the handle of an object",
      {Error::InvalidHandle, "Its cluster handle is closed.", "Call CloseCluster after the last use of the cluster's objects."});
  return has_warned_of_close = refused == Error::None;
}

Status ClusterObject::reach() const {
  const engine::ExportCall* const function = Call::take_name();
  const auto view = engine::settled_view(*engine, *views);
  if (!view) return {};
  if (view->exists)
    if (const Status connected = engine::check_connection(connection, *view); !connected) return connected;
  const Status met = engine->meet_faults(*view, function, connection.played);
  if (met && !view->faulty_functions.empty()) engine::settled_view(*engine, *views);   // a fault may have delayed the call
  return met;
}

model::Context ClusterObject::model() const {
  if (NameOfThread().get() != nullptr) {
    const cause::Interlude keeps_the_cause;
    engine::settled_view(*engine, *views);
  }
  return engine->model();
}

Result<std::shared_ptr<ClusterObject>> cluster_of(HCLUSTER handle) {
  auto cluster = process().handles.find<ClusterObject>(handle);
  if (!cluster) return Error::InvalidHandle;
  return cluster;
}

// A cluster that cannot be read is for the caller to tell, which looks at it next.
Result<std::shared_ptr<NodeObject>> node_of(HNODE handle) {
  auto node = object_of<NodeObject>(handle);
  if (!node) return node;
  const ClusterObject& cluster = *(*node)->cluster;
  const auto view = cluster.views->get(cluster.model());
  if (!view || !(*view)->find((*node)->number) || (*node)->in(**view)) return node;
  return cause::keep(Error::NodeNotFound, "Node " + (*node)->name + " was evicted after this handle was opened.");
}

Result<std::shared_ptr<NodeObject>> changeable_node(HNODE handle) {
  auto node = node_of(handle);
  if (node && !(*node)->writable) return refuse_to_change();
  return node;
}

void close_any_handle(void* handle) {
  const cause::Interlude interlude;
  const auto object = process().handles.find_any(handle);
  if (!object) return;
  if (object->kind == Kind::Cluster) CloseCluster(static_cast<HCLUSTER>(handle));
  if (object->kind == Kind::NotifyPort) CloseClusterNotifyPort(static_cast<HCHANGE>(handle));
  if (object->kind == Kind::BatchPort) ClusterRegCloseBatchNotifyPort(static_cast<HREGBATCHPORT>(handle));
  if (object->kind == Kind::TestSession) ClusapiTestClose(static_cast<HCLUSTEST>(handle));
  process().handles.remove(handle, object->kind);
}

Error refuse_to_change() noexcept {
  return cause::keep(Error::AccessDenied,
                     "The handle was opened for reading only. Open it with GENERIC_ALL to make changes.");
}

Result<std::shared_ptr<ClusterObject>> changeable_cluster(HCLUSTER handle) {
  auto cluster = cluster_of(handle);
  if (cluster && !(*cluster)->writable) return refuse_to_change();
  return cluster;
}

// MS-CMRP 3.1.4.2.116
Result<Access> read_access(DWORD desired) {
  constexpr DWORD kWrite = 0x4000'0000, kExecute = 0x2000'0000;  // GENERIC_WRITE, GENERIC_EXECUTE
  constexpr DWORD kBoth = static_cast<DWORD>(GENERIC_ALL) | kWrite | kExecute;
  constexpr DWORD kReads = kBoth | GENERIC_READ | CLUSAPI_READ_ACCESS,
                  kChanges = kBoth | CLUSAPI_CHANGE_ACCESS | MAXIMUM_ALLOWED;
  if (desired == 0 || (desired & ~(kReads | kChanges)) != 0) return Error::InvalidParameter;
  if ((desired & CLUSAPI_CHANGE_ACCESS) != 0 && (desired & kReads) == 0) return Error::InvalidParameter;
  const bool is_maximum = (desired & kChanges) == MAXIMUM_ALLOWED;
  return (desired & kChanges) != 0 ? Access{GENERIC_ALL, true, is_maximum} : Access{GENERIC_READ, false};
}

Result<Access> access_through(const ClusterObject& cluster, const Access& asked) {
  if (cluster.writable) return asked;
  if (asked.writable && !asked.is_maximum)
    if (const auto granted = grant_access(*cluster.engine, cluster.id(), asked); !granted) return granted;
  return Access{GENERIC_READ, false};
}

// Asking for the local node costs a system call, which a cluster of one version can spare.
OsVersion answering_os(const ClusterObject& cluster, const model::ClusterView& view) {
  if (view.nodes.empty()) return release_of_cluster_version(view.version).os;
  const OsVersion& first = view.nodes.front().os;
  if (std::ranges::all_of(view.nodes, [&](const model::NodeView& node) { return node.os == first; })) return first;
  const model::NodeView* const named = cluster.by_node.empty() ? nullptr : view.find(cluster.by_node);
  return (named ? named : cluster.engine->local_node(view))->os;
}

std::string name_in_cluster(const ClusterObject& cluster, const std::string& computer) {
  const auto view = computer.empty() ? Error::NodeNotFound : cluster.look();
  const model::NodeView* const node = view ? cluster.engine->find_node(**view, computer) : nullptr;
  return node ? node->name : computer;
}

}  // namespace clus::api
