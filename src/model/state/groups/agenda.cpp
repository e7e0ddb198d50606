#include "model/state/groups/agenda.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "failover/group.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/clock_steps.hpp"
#include "model/state/objects/objects.hpp"
#include "store/store.hpp"

namespace clus::model {
namespace {

constexpr char kConcernedResources[] = "Resources";
constexpr std::uint32_t kHighestPriority = 9'999;
// The longest group name, in bytes, that is used for ordering timers. Only a direct registry write can exceed it.
constexpr std::size_t kLongestName = 3 * kMaxObjectName;

// Returns the key that orders simultaneous timers of groups with equal priority: the core group first, then by name.
// Slashes are replaced, because they separate the fields of a timer's key. The final 0x01 sorts "web" before "web 2".
std::string rank_among_equals(const Record& group) {
  if (group.number("GroupType") == kGroupTypeCore) return "0";
  std::string name = fold_case(group.text("Name"));
  if (name.size() > kLongestName) name.clear();
  std::replace(name.begin(), name.end(), '/', '\x02');
  return '1' + name + '\x01';
}

}  // namespace

std::vector<std::string> Agenda::due_by(std::int64_t time_ms, std::size_t limit) const {
  return tx_.first_current_keys(keys::agenda(cluster_id_), keys::agenda_until(cluster_id_, time_ms), limit);
}

std::vector<std::string> Agenda::first(std::size_t limit) const {
  const std::string all = keys::agenda(cluster_id_);
  return tx_.first_current_keys(all, store::prefix_end(all), limit);
}

bool Agenda::is_ahead_of(std::int64_t now_ms, const std::string& entry) const {
  const auto record = tx_.read(entry);
  return record && model::is_ahead_of(now_ms, record->written_ms);
}

Agenda::Next Agenda::next(std::int64_t now_ms) const {
  if (!Backlog(tx_, cluster_id_).empty()) return {Work::Backlog};
  const auto entries = first(1);
  if (entries.empty()) return {};
  if (const std::int64_t at_ms = keys::agenda_time(entries.front()); at_ms <= now_ms) return {Work::Due, at_ms};
  return {is_ahead_of(now_ms, entries.front()) ? Work::ClockSetBack : Work::None};
}

std::vector<std::string> Agenda::ahead_of(std::int64_t now_ms, std::size_t limit) const {
  std::vector<std::string> entries = first(limit);
  tx_.foresee(entries);
  std::erase_if(entries, [&](const std::string& entry) { return !is_ahead_of(now_ms, entry); });
  return entries;
}

void Agenda::renew(const std::string& entry) {
  if (tx_.exists(entry)) tx_.write(entry, Record{});
}

std::vector<std::string> Agenda::resources_of(const std::string& entry) const {
  return tx_.read(entry).value_or(Record{}).list(kConcernedResources);
}

void Agenda::put(Record& row, const std::string& group_id, std::int64_t due_ms,
                 const std::vector<std::string>& resources) {
  std::string entry;
  if (due_ms != 0) {
    const auto key = tx_.read(keys::reg_group(cluster_id_, group_id));
    const std::uint32_t priority = key ? key->number("Priority", failover::kDefaultPriority) : 0;
    const std::uint32_t rank = kHighestPriority - std::min(priority, kHighestPriority);
    entry = keys::agenda_entry(cluster_id_, due_ms, rank, group_id);
    if (key) entry.insert(entry.rfind('/'), rank_among_equals(*key));
    // The key differs from that of a timer for the whole group, so that setting such a timer always drops the list.
    if (!resources.empty()) entry.insert(entry.rfind('/'), 1, '+');
  }
  const std::string before = row.text(value::kAgenda);
  if (entry == before && (entry.empty() || resources.empty() || resources == resources_of(entry))) return;
  if (!before.empty()) tx_.erase(before);
  if (entry.empty()) return row.remove(value::kAgenda);
  Record timer;
  if (!resources.empty()) timer.set_list(kConcernedResources, resources);
  tx_.write(entry, timer);
  row.set_text(value::kAgenda, entry);
}

}  // namespace clus::model
