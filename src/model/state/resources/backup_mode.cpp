#include "model/state/resources/backup_mode.hpp"

#include <algorithm>

#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

// Values in a group's row: the id of the disk that is in backup mode, and when the mode expires.
constexpr char kBackupOf[] = "BackupOf", kBackupUntil[] = "BackupUntil";

// Writes the backup mode to the disk's row, and updates `group_row`, which the caller must write.
void put_backup(Transaction& tx, const std::string& cluster_id, const std::string& disk_id, Record& group_row,
                Backup backup, std::int64_t until_ms) {
  const std::string key = keys::run_resource(cluster_id, disk_id);
  if (auto row = tx.read(key); row && row->number(value::kBackup) != static_cast<std::uint32_t>(backup)) {
    if (backup == Backup::None)
      row->remove(value::kBackup);
    else
      row->set_number(value::kBackup, static_cast<std::uint32_t>(backup));
    tx.write(key, *row);
  }
  if (backup == Backup::None)
    group_row.remove(kBackupOf);
  else
    group_row.set_text(kBackupOf, disk_id);
  put_time(group_row, kBackupUntil, until_ms);
}

}  // namespace

bool write_backup(Transaction& tx, const std::string& cluster_id, const std::string& disk_id, Backup backup,
                  std::int64_t until_ms) {
  const Record row = tx.read(keys::run_resource(cluster_id, disk_id)).value_or(Record{});
  const bool runs = row.number(value::kBackup) == static_cast<std::uint32_t>(Backup::Running);
  const std::string key = keys::run_group(cluster_id, row.text(value::kGroup));
  const auto before = tx.read(key);
  if (!before || (runs && backup == Backup::Announced)) return false;
  Record group_row = *before;
  put_backup(tx, cluster_id, disk_id, group_row, backup, until_ms);
  if (group_row != *before) tx.write(key, group_row);
  return until_ms != time_in(*before, kBackupUntil);
}

std::int64_t follow_backup(Transaction& tx, const std::string& cluster_id, Record& group_row,
                           const failover::Group& group, std::int64_t now_ms) {
  if (!group_row.find(kBackupOf)) return group.due_ms;
  const std::string disk_id = group_row.text(kBackupOf);
  const std::int64_t until_ms = time_in(group_row, kBackupUntil);
  const bool is_online = std::any_of(group.resources.begin(), group.resources.end(), [&](const auto& resource) {
    return resource.id == disk_id && resource.state == ResourceState::Online;
  });
  if (!is_online || group_row.number(value::kOwner) != group.place.owner() || (until_ms != 0 && until_ms <= now_ms)) {
    put_backup(tx, cluster_id, disk_id, group_row, Backup::None, 0);
    return group.due_ms;
  }
  return until_ms == 0 || group.due_ms == 0 ? std::max(until_ms, group.due_ms) : std::min(until_ms, group.due_ms);
}

}  // namespace clus::model
