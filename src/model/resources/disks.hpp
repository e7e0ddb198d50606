#pragma once
// Virtual disks as callers change them: state/virtual_disks.hpp says what they are.
#include <cstdint>
#include <string>

#include "model/ground/transaction.hpp"

namespace clus::model {

// 0 takes the letter away. ResourceNotFound: it is no disk; AlreadyExists: another disk has it, or the system: A, B and C;
// UseSharedVolumesApi: shared volumes have none.
Status set_drive_letter(Context context, const std::string& cluster_id, const std::string& resource_id, char letter);
// The same for the disk that has the letter `from`. FileNotFound: none has.
Status change_drive_letter(Context context, const std::string& cluster_id, char from, char to);

// The property MaintenanceMode. InvalidState: it is not online; InvalidRequest: it is the quorum resource. check_maintenance(): only
// whether there is one.
Status check_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id);
Status set_maintenance(Context context, const std::string& cluster_id, const std::string& resource_id, std::uint32_t mode);

// Belongs in a transaction that changes a maintenance mode: the runner plans no health check while one is on.
void resume_health_checks(Transaction& tx, Context context, const std::string& cluster_id,
                          const std::string& resource_id);

}  // namespace clus::model
