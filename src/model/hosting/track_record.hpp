#pragma once
// What the row of a real resource remembers of its starts and fences. No placement depends on it.
//
//   - A failed start is remembered until the resource starts on that machine.
//   - Each fence after a failed stop uses up one of kFencesInARow. Only a stop that somebody has asked for restores
//     them, so that no loop of failures can.
//   - Root can clear both.
#include "model/hosting/assignments.hpp"

namespace clus::model {

inline constexpr std::uint32_t kFencesInARow = 3;

struct TrackRecord {
  bool has_started = false;    // ever; false also for a resource that is gone
  std::string last_machine{};  // of the last start that has succeeded; empty: unknown
  Millis stopped_ms = 0;       // when that machine stopped it again; 0: it has not, or was lost with it
  std::uint32_t fences_left = kFencesInARow;
  std::map<std::string, Error> failed_starts{};  // by machine, in folded case

  // For a machine that cannot stop the resource. After a first start that has failed, there is no service to rescue.
  bool justifies_fence(bool holds_lock) const { return fences_left != 0 && (has_started || !holds_lock); }
};

TrackRecord track_record_in(const Record& row);
Result<TrackRecord> read_track_record(Context context, const Assignment& assignment);

// Notes in the row what a report that is not late shows. The caller writes the row.
void extend_track_record(Transaction& tx, Record& row, const std::string& machine, const Assignment& assignment,
                         const Answer& answer);

Status count_fence(Context context, const std::string& cluster_id, const std::string& resource_id);
Status clear_failures(Context context, const std::string& cluster_id, const std::string& resource_id);

}  // namespace clus::model
