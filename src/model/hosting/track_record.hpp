#pragma once
// A real resource's stored record of failed starts, and of how many more fences it may cause. Placement ignores both.
//
//   - A failed start is remembered until the resource starts on that machine.
//   - Each fence after a failed stop uses up one of kFencesInARow. Only a stop that a user has requested restores the
//     count, so that a loop of failures cannot.
//   - clear_failures() resets both.
#include "model/hosting/assignments.hpp"

namespace clus::model {

inline constexpr std::uint32_t kFencesInARow = 3;

struct TrackRecord {
  bool has_started = false;    // the resource has started at least once; false if it was deleted
  std::string last_machine{};  // the machine of the last successful start; empty: unknown
  Millis stopped_ms = 0;       // when `last_machine` confirmed the resource's stop; 0 if it has not
  std::uint32_t fences_left = kFencesInARow;
  // The error of the last start on each machine where it failed, by case-folded name.
  std::map<std::string, Error> failed_starts{};

  // Returns whether a machine that cannot stop the resource may be fenced. Not if the resource's fences are used up, or
  // the machine holds its lock but the resource has never started, so that there is no service to rescue.
  bool justifies_fence(bool holds_lock) const { return fences_left != 0 && (has_started || !holds_lock); }
};

TrackRecord track_record_in(const Record& row);
Result<TrackRecord> read_track_record(Context context, const Assignment& assignment);

// Updates the failed starts and the fence count in `row` from an operation's result, which must not be stale. The
// caller must write `row`.
void extend_track_record(Transaction& tx, Record& row, const std::string& machine, const Assignment& assignment,
                         const Answer& answer);

Status count_fence(Context context, const std::string& cluster_id, const std::string& resource_id);
Status clear_failures(Context context, const std::string& cluster_id, const std::string& resource_id);

}  // namespace clus::model
