#include "disks.hpp"

#include "model/catalog/standard_objects.hpp"

namespace clusctl::file {
namespace {

template <class Input>
std::string bytes_of(const Input& input) {
  return {reinterpret_cast<const char*>(&input), sizeof input};
}

}  // namespace

void set_drive(const Opened& disk, const std::string& letter) {
  const CLUS_STORAGE_SET_DRIVELETTER input{clus::model::kPartition, letter.empty() ? 0 : 1U << (letter[0] - 'A')};
  const DWORD result = disk.send(CLCTL_STORAGE_SET_DRIVELETTER, bytes_of(input));
  if (result == ERROR_ALREADY_EXISTS) throw failure_for(result, "Another disk has this letter. Choose another one.");
  check(result);
}

void set_folder(const Opened& volume, const std::string& folder) {
  CLUSTER_SHARED_VOLUME_RENAME_INPUT input{};
  input.InputType = ClusterSharedVolumeRenameInputTypeVolumeOffset;
  input.VolumeOffset = clus::model::kPartitionOffset;
  wide(folder).copy(input.NewVolumeName, MAX_PATH - 1);
  check(volume.send(CLCTL_STORAGE_RENAME_SHARED_VOLUME, bytes_of(input)));
}

}  // namespace clusctl::file
