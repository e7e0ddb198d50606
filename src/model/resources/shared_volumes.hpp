#pragma once
// Cluster shared volumes as callers change them: state/virtual_disks.hpp says what they are.
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Makes a disk a shared volume; it goes on running where it is. docs/reference/clusters.md lists the refusals.
Status add_shared_volume(Context context, const std::string& cluster_id, const std::string& resource_id);

// Back to Available Storage. InvalidRequest: it is no shared volume, or its group has other resources; BackupInProgress.
Status remove_shared_volume(Context context, const std::string& cluster_id, const std::string& resource_id);

// Another name of its folder. NotSharedVolume; InvalidName: no name of a folder; ObjectAlreadyExists: another volume has it.
Status rename_shared_volume(Context context, const std::string& cluster_id, const std::string& resource_id, const std::string& name);

enum class VolumeMode { Backup, Redirected, Maintenance };

// NotSharedVolume; ResourceNotOnline; for Redirected InvalidRequest in maintenance, BackupInProgress in backup mode. It may be
// in that mode already. Backup means that a backup begins or ends, which stops the timer of one that was announced.
Status set_volume_mode(Context context, const std::string& cluster_id, const std::string& resource_id, VolumeMode mode, bool on);

// Puts the volume into backup mode, which ends unless a backup begins within `delay_s` seconds; 0: it has no timer.
// NotSharedVolume; ResourceNotOnline.
Status announce_backup(Context context, const std::string& cluster_id, const std::string& resource_id, std::uint32_t delay_s);

}  // namespace clus::model
