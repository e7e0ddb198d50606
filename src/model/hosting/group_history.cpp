#include "model/hosting/group_history.hpp"

#include <set>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/hosting/journal.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

// The kinds of history entries. Each also names a counter in the group's row of counts.
constexpr char kFailureEntry[] = "failure", kRestartEntry[] = "restart", kFailoverEntry[] = "failover";
constexpr char kMoveEntry[] = "move", kFenceEntry[] = "fence", kLastEntry[] = "Last";
constexpr char kEntryTime[] = "At", kEntryText[] = "Text", kEntryCount[] = "Count", kEntryLikeness[] = "Like";
constexpr char kEntryRun[] = "Run";  // how many similar entries have occurred in quick succession

constexpr Millis kRepeatedWithin_ms = 900'000;
constexpr std::uint32_t kUnfoldedRepeats = 3;
constexpr std::size_t kLongestEntry = 1'000;  // the size limit of an entry's text, in bytes

struct NewEntry {
  const char* kind;
  std::string text{};
  std::string likeness{};  // compared instead of `text`, which may contain times and process IDs, to detect repeats
};

std::string history_prefix(const std::string& cluster_id, const std::string& group_id) {
  return keys::histories(cluster_id) + fold_case(group_id) + '/';
}

// Returns the keys of a group's entries, oldest first. The prefix itself is the key of the counts.
std::vector<std::string> history_keys(Transaction& tx, const std::string& prefix) {
  return tx.first_current_keys(prefix + '0', store::prefix_end(prefix), 0);
}

NewEntry new_entry_of(const failover::Group& group, const failover::Happening& happening,
                      const failover::World& world) {
  NewEntry entry{kMoveEntry, describe_happening(group, happening, world)};
  if (std::holds_alternative<failover::Restarted>(happening)) entry.kind = kRestartEntry;
  if (const auto* failed = std::get_if<failover::Failed>(&happening)) {
    entry.kind = kFailureEntry;
    entry.likeness = group.resources[failed->resource].id + ' ' + std::to_string(failed->failure.node) + ' ' +
                     std::to_string(to_win32(failed->failure.status));
  }
  using Reason = failover::MoveReason;
  if (const auto* move = std::get_if<failover::Move>(&happening))
    if (move->reason == Reason::Failover || move->reason == Reason::NodeLost || move->reason == Reason::Return)
      entry.kind = kFailoverEntry;
  return entry;
}

// Replaces the latest similar history entry by `entry`, with a raised count, once kUnfoldedRepeats such entries have
// occurred in quick succession.
void fold_repeat(Transaction& tx, std::vector<std::string>& rows, Record& entry) {
  const char* const compared = entry.find(kEntryLikeness) ? kEntryLikeness : kEntryText;
  const std::string likeness = entry.text(compared);
  for (auto each = rows.end(); each != rows.begin();) {
    const Record earlier = tx.read(*--each).value_or(Record{});
    if (time_in(entry, kEntryTime) - time_in(earlier, kEntryTime) > kRepeatedWithin_ms) return;
    if (earlier.text(compared) != likeness) continue;
    entry.set_number(kEntryRun, earlier.number(kEntryRun, 1) + 1);
    if (earlier.number(kEntryRun, 1) < kUnfoldedRepeats) return;
    entry.set_number(kEntryCount, earlier.number(kEntryCount, 1) + 1);
    tx.erase(*each);
    rows.erase(each);
    return;
  }
}

void append_entries(Transaction& tx, const std::string& prefix, const std::vector<NewEntry>& entries, Millis now_ms) {
  Record counts = tx.read(prefix).value_or(Record{});
  std::vector<std::string> rows = history_keys(tx, prefix);
  for (const NewEntry& each : entries) {
    counts.set_number(each.kind, counts.number(each.kind) + 1);
    counts.set_big(kLastEntry, counts.big(kLastEntry) + 1);
    Record entry{each.kind, {}};
    put_time(entry, kEntryTime, now_ms);
    const std::string_view text = std::string_view(each.text).substr(0, kLongestEntry);
    entry.set_text(kEntryText, text.substr(0, valid_utf8(text)));
    put_text(entry, kEntryLikeness, each.likeness);
    fold_repeat(tx, rows, entry);
    const std::string number = std::to_string(counts.big(kLastEntry));
    const std::string key = prefix + std::string(20 - number.size(), '0') + number;
    tx.write(key, entry);
    rows.push_back(key);
  }
  for (std::size_t i = 0; i + kHistoryLength < rows.size(); ++i) tx.erase(rows[i]);
  tx.write(prefix, counts);
}

}  // namespace

void extend_history(Transaction& tx, const std::string& cluster_id, const failover::Group& before,
                    const failover::Group& group, const failover::World& world) {
  using State = failover::Place::State;
  const bool is_lost_in_place = before.place.state() == State::Lost && group.place.state() != State::Lost &&
                                group.place.owner() == before.place.owner() && failover::is_active(before);
  if (group.journal.empty() && !is_lost_in_place) return;
  std::vector<NewEntry> entries;
  if (is_lost_in_place)
    entries.push_back({kFailureEntry, "Group " + in_quotes(group.name) + " stopped, because " +
                                          name_of_node(world, group.place.owner()) + " was lost."});
  for (const failover::Happening& each : group.journal) entries.push_back(new_entry_of(group, each, world));
  append_entries(tx, history_prefix(cluster_id, group.id), entries, world.now_ms);
}

void erase_history(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  tx.erase_all(history_prefix(cluster_id, group_id));
}

Status note_fence(Context context, const std::string& cluster_id, const std::vector<std::string>& resource_ids,
                  const std::string& text) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    std::set<std::string> groups;
    for (const std::string& id : resource_ids)
      if (const auto row = tx.read(keys::run_resource(cluster_id, id))) groups.insert(row->text(value::kGroup));
    for (const std::string& id : groups)
      append_entries(tx, history_prefix(cluster_id, id), {{kFenceEntry, text}}, context.clock.now());
    return {};
  });
}

Status note_failure(Context context, const std::string& cluster_id, const std::string& group_id,
                    const std::string& text) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (tx.exists(keys::run_group(cluster_id, group_id)))
      append_entries(tx, history_prefix(cluster_id, group_id), {{kFailureEntry, text}}, context.clock.now());
    return {};
  });
}

std::vector<HistoryEntry> history_of(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  std::vector<HistoryEntry> entries;
  const std::string prefix = history_prefix(cluster_id, group_id);
  for (const auto& [key, row] : tx.list(prefix))
    if (key != prefix)
      entries.push_back({time_in(row, kEntryTime), row.name, row.text(kEntryText), row.number(kEntryCount, 1)});
  return entries;
}

HistoryCounts history_counts_of(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  const Record counts = tx.read(history_prefix(cluster_id, group_id)).value_or(Record{});
  return {counts.number(kFailureEntry), counts.number(kRestartEntry), counts.number(kFailoverEntry)};
}

}  // namespace clus::model
