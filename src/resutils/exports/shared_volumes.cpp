// The exported functions for paths on Cluster Shared Volumes (CSV). Backup programs call them for every file, even
// without a cluster, so the cluster is queried only for paths that look like CSV paths.
#include "resutils/objects.hpp"
#include "resutils/os/host.hpp"
#include "resutils/path.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

// A path prefix that may be the mount point of a Cluster Shared Volume.
struct Mount {
  Text as_written;  // the prefix as the caller spelled it, with a trailing backslash
  Text as_known;    // the prefix as the cluster spells it, such as C:\ClusterStorage\Volume1\ .
};

Text with_backslash(TextView path) { return path.ends_with('\\') ? Text(path) : Text(path).append(1, '\\'); }

// Returns the prefixes of `path` that look like CSV mount points, without querying the cluster. A ClusterStorage folder
// under a volume GUID or device name is assumed to be on drive C:.
std::vector<Mount> possible_mounts(TextView path) {
  constexpr TextView kFolder = CLUSAPI_TEXT("ClusterStorage\\"), kVolume = CLUSAPI_TEXT("Volume{");
  constexpr TextView kDevice = CLUSAPI_TEXT("GLOBALROOT\\");
  const std::size_t root = root_size(path);
  if (root == 0) return {};
  const TextView volume = path.substr(0, root).substr(is_verbatim(path) ? 4 : 0);
  const bool is_by_id = same_name(volume.substr(0, kVolume.size()), kVolume);
  if (!is_by_id && !has_drive(volume) && !same_name(volume.substr(0, kDevice.size()), kDevice)) return {};
  std::vector<Mount> mounts;
  if (is_by_id)
    mounts.push_back({with_backslash(path.substr(0, root)), CLUSAPI_TEXT("\\\\?\\") + with_backslash(volume)});
  if (path.size() > root + kFolder.size() && same_name(path.substr(root, kFolder.size()), kFolder)) {
    const Text folder = with_backslash(path.substr(0, behind_name(path, root + kFolder.size())));
    mounts.push_back({folder, Text(has_drive(volume) ? volume : CLUSAPI_TEXT("C:\\")) + folder.substr(root)});
  }
  return mounts;
}

// Returns the CSV mount point that contains the path. Fails with NonCsvPath if the path is not on a shared volume.
Result<Mount> find_mount(const Text& full_path) {
  for (Mount& mount : possible_mounts(full_path)) {
    BOOL is_shared = FALSE;
    const Error error = error_of(IsFileOnClusterSharedVolume(mount.as_known.c_str(), &is_shared));
    if (error != Error::None && error != Error::InvalidName && error != Error::InvalidParameter) return error;
    if (is_shared) return std::move(mount);
  }
  return Error::NonCsvPath;
}

struct Volume {
  Mount mount;
  Closing<HCLUSTER> cluster;
  Closing<HRESOURCE> disk;
};

// Opens the cluster and the disk resource of the CSV that contains the path. Fails with InvalidParameter if the path is
// not on a shared volume.
Result<Volume> open_volume(const Text& full_path) {
  if (possible_mounts(full_path).empty()) return Error::InvalidParameter;
  // Open the cluster before find_mount(), so that the cluster database is opened only once.
  auto cluster = open_local_cluster();
  auto mount = find_mount(full_path);
  if (!mount) return mount.error() == Error::NonCsvPath ? Error::InvalidParameter : mount.error();
  const auto id =
      cluster ? ask(cluster->get(), CLUSCTL_CLUSTER_GET_SHARED_VOLUME_ID, bytes_of(mount->as_known)) : cluster.error();
  if (!id) return id.error();
  const Text disk_and_offset = text_of(*id);
  auto disk = open_resource(cluster->get(), disk_and_offset.substr(0, disk_and_offset.find(':')));
  if (!disk) return disk.error();
  return Volume{*std::move(mount), *std::move(cluster), *std::move(disk)};
}

// Returns the volume GUID path of a CSV, in the form \\?\Volume{...}\ .
Result<Text> guid_path_of(const Volume& volume) {
  const auto info = ask_structure<CLUS_CSV_VOLUME_INFO>(
      volume.disk.get(), CLUSCTL_RESOURCE_STORAGE_GET_SHARED_VOLUME_INFO, CLUSPROP_SYNTAX_LIST_VALUE_BINARY);
  if (!info) return info.error() == Error::ResourceNotOnline ? error_of(ERROR_CSV_VOLUME_NOT_LOCAL) : info.error();
  return text_of(bytes_at(info->szVolumeName, sizeof info->szVolumeName));
}

// Copies a path to the caller's buffer. Like GetVolumePathName, fails with ERROR_FILENAME_EXCED_RANGE if the buffer is
// too small.
Result<BOOL> put_path(const Result<Text>& path, LPWSTR buffer, DWORD cch) {
  if (!path) return path.error();
  if (!put_text(*path, buffer, &cch)) return Error::PathTooLong;
  return TRUE;
}

}  // namespace

BOOL WINAPI ClusterIsPathOnSharedVolume(LPCWSTR lpszPathName) {
  const DWORD code =
      guard([&] { return lpszPathName ? find_mount(os::full_path(lpszPathName)).error() : Error::InvalidParameter; });
  if (code != ERROR_SUCCESS) SetLastError(code == ERROR_NON_CSV_PATH ? ERROR_SUCCESS : code);
  return code == ERROR_SUCCESS;
}

BOOL WINAPI ClusterGetVolumePathName(LPCWSTR lpszFileName, LPWSTR lpszVolumePathName, DWORD cchBufferLength) {
  if (lpszFileName && !*lpszFileName) {
    SetLastError(ERROR_SUCCESS);
    return FALSE;
  }
  return guard_value<BOOL>(FALSE, [&]() -> Result<BOOL> {
    if (!lpszFileName || !lpszVolumePathName) return Error::InvalidParameter;
    const Text path = os::full_path(lpszFileName);
    const auto mount = find_mount(path);
    if (!mount && mount.error() != Error::NonCsvPath) return mount.error();
    return put_path(mount ? mount->as_written : os::mount_point_of(path), lpszVolumePathName, cchBufferLength);
  });
}

BOOL WINAPI ClusterGetVolumeNameForVolumeMountPoint(LPCWSTR lpszVolumeMountPoint, LPWSTR lpszVolumeName,
                                                    DWORD cchBufferLength) {
  return guard_value<BOOL>(FALSE, [&]() -> Result<BOOL> {
    if (!lpszVolumeMountPoint || !lpszVolumeName) return Error::InvalidParameter;
    const Text path = os::full_path(lpszVolumeMountPoint);
    const auto volume = open_volume(path);
    if (!volume) return volume.error();
    const Text& mount = volume->mount.as_written;
    if (path != mount)
      return path.size() > mount.size() && os::exists(path) ? Error::InvalidParameter : Error::InvalidName;
    return put_path(guid_path_of(*volume), lpszVolumeName, cchBufferLength);
  });
}

DWORD WINAPI ClusterPrepareSharedVolumeForBackup(LPCWSTR lpszFileName, LPWSTR lpszVolumePathName,
                                                 LPDWORD lpcchVolumePathName, LPWSTR lpszVolumeName,
                                                 LPDWORD lpcchVolumeName) {
  return guard([&]() -> Status {
    if (!lpszFileName || !lpcchVolumePathName || !lpcchVolumeName) return Error::InvalidParameter;
    const auto volume = open_volume(os::full_path(lpszFileName));
    const auto name = volume ? guid_path_of(*volume) : volume.error();
    if (!name) return name.error();
    return both(put_text(volume->mount.as_written, lpszVolumePathName, lpcchVolumePathName),
                put_text(*name, lpszVolumeName, lpcchVolumeName));
  });
}

DWORD WINAPI ClusterClearBackupStateForSharedVolume(LPCWSTR lpszVolumePathName) {
  return guard([&]() -> Status {
    const auto volume = lpszVolumePathName ? open_volume(os::full_path(lpszVolumePathName)) : Error::InvalidParameter;
    if (!volume) return volume.error();
    CLUS_SHARED_VOLUME_BACKUP_MODE mode = {VolumeBackupNone, 0, {}};
    volume->mount.as_known.copy(mode.VolumeName, MAX_PATH - 1);
    const Error error =
        error_of(ClusterResourceControl(volume->disk.get(), nullptr, CLUSCTL_RESOURCE_SET_SHARED_VOLUME_BACKUP_MODE,
                                        &mode, sizeof mode, nullptr, 0, nullptr));
    return error == Error::ResourceNotOnline ? Error::None : error;  // going offline has already ended backup mode
  });
}
