// Cluster shared volumes.
#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/edge/text_io.hpp"
#include "model/resources/shared_volumes.hpp"
#include "model/state/resources/virtual_disks.hpp"

using namespace clus;
using namespace clus::api;

namespace {


DWORD change_volume(HRESOURCE hResource, Status (*change)(model::Context, const std::string&, const std::string&)) {
  return guard([&]() -> Status {
    const auto resource = standing(changeable_object<ResourceObject>(hResource));
    if (!resource) return resource.error();
    const auto& cluster = *(*resource)->cluster;
    return change(cluster.model(), cluster.id(), (*resource)->id);
  });
}

// The local cluster, which functions without a handle are about.
struct Local {
  std::shared_ptr<engine::Engine> engine;
  std::string id;
  std::shared_ptr<const model::ClusterView> view;
};

// EndpointNotRegistered: there is none, it has no quorum, or this computer is a node that is down.
Result<Local> local_cluster() {
  auto engine = process().engine();
  if (!engine) return engine.error();
  auto id = (*engine)->find({});
  if (!id) return id.error();
  const auto connected = engine::connect_to(**engine, *id, {});
  if (!connected) return connected.error();
  return Local{*std::move(engine), *std::move(id), connected->view};
}

// The resource of the shared volume that a path lies on; empty: on none.
Result<std::string> shared_volume_at(const Local& local, const std::string& path) {
  if (const Status met = meet_faults(*local.engine, *local.view); !met) return met.error();
  const auto disks = local.engine->views(local.id)->disks(local.engine->model());
  if (!disks) return disks.error();
  const model::VirtualDisk* disk = (*disks)->of_path(path);
  return disk && !disk->volume.empty() ? disk->resource_id : std::string();
}

Result<bool> is_on_shared_volume(const std::string& path) {
  const auto local = local_cluster();
  if (!local && local.error() == Error::EndpointNotRegistered) return false;
  if (!local) return local.error();
  const auto volume = shared_volume_at(*local, path);
  if (!volume) return volume.error();
  return !volume->empty();
}

bool is_known(CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE state) {
  return state == ClusterSharedVolumePrepareForHWSnapshot || state == ClusterSharedVolumeHWSnapshotCompleted ||
         state == ClusterSharedVolumePrepareForFreeze;
}

}  // namespace

DWORD WINAPI AddResourceToClusterSharedVolumes(HRESOURCE hResource) { return change_volume(hResource, model::add_shared_volume); }

DWORD WINAPI RemoveResourceFromClusterSharedVolumes(HRESOURCE hResource) {
  return change_volume(hResource, model::remove_shared_volume);
}

DWORD WINAPI IsFileOnClusterSharedVolume(LPCWSTR lpszPathName, PBOOL pbFileIsOnSharedVolume) {
  return guard([&]() -> Status {
    if (!pbFileIsOnSharedVolume) return Error::InvalidParameter;
    const auto path = read_text(lpszPathName, kPathLimit);
    if (!path) return path.error();
    const auto is_on = is_on_shared_volume(*path);
    if (!is_on) return is_on.error();
    *pbFileIsOnSharedVolume = *is_on ? TRUE : FALSE;
    return {};
  });
}

DWORD WINAPI ClusterSharedVolumeSetSnapshotState(GUID, LPCWSTR lpszVolumeName, CLUSTER_SHARED_VOLUME_SNAPSHOT_STATE state) {
  return guard([&]() -> Status {
    if (!is_known(state)) return Error::InvalidParameter;
    const auto path = read_text(lpszVolumeName, kPathLimit);
    if (!path) return path.error();
    const auto local = local_cluster();
    if (!local) return local.error();
    const auto volume = shared_volume_at(*local, *path);
    if (!volume) return volume.error();
    if (volume->empty()) return Error::NonCsvPath;
    return model::set_volume_mode(local->engine->model(), local->id, *volume, model::VolumeMode::Backup,
                                  state != ClusterSharedVolumeHWSnapshotCompleted);
  });
}
