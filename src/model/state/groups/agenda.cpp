#include "model/state/groups/agenda.hpp"

#include <algorithm>

#include "failover/group.hpp"
#include "model/keys.hpp"
#include "model/state/groups/clock_steps.hpp"
#include "model/state/objects/objects.hpp"
#include "store/store.hpp"

namespace clus::model {
namespace {

constexpr std::uint32_t kHighestPriority = 9'999;

}  // namespace

std::vector<std::string> Agenda::due_by(std::int64_t time_ms, std::size_t limit) const {
  return tx_.first_keys(keys::agenda(cluster_id_), keys::agenda_until(cluster_id_, time_ms), limit);
}

std::vector<std::string> Agenda::first(std::size_t limit) const {
  const std::string all = keys::agenda(cluster_id_);
  return tx_.first_keys(all, store::prefix_end(all), limit);
}

bool Agenda::is_ahead_of(std::int64_t now_ms, const std::string& entry) const {
  const auto record = tx_.read(entry);
  return record && model::is_ahead_of(now_ms, record->written_ms);
}

Agenda::Work Agenda::work(std::int64_t now_ms) const {
  const auto entries = first(1);
  if (entries.empty()) return Work::None;
  if (keys::agenda_time(entries.front()) <= now_ms) return Work::Due;
  return is_ahead_of(now_ms, entries.front()) ? Work::ClockSetBack : Work::None;
}

std::vector<std::string> Agenda::take_ahead_of(std::int64_t now_ms, std::size_t limit) {
  std::vector<std::string> entries = first(limit);
  tx_.foresee(entries);
  std::erase_if(entries, [&](const std::string& entry) { return !is_ahead_of(now_ms, entry); });
  for (const std::string& entry : entries) tx_.write(entry, Record{});
  return entries;
}

void Agenda::put(Record& row, const std::string& group_id, std::int64_t due_ms) {
  std::string entry;
  if (due_ms != 0) {
    const auto key = tx_.read(keys::reg_group(cluster_id_, group_id));
    const std::uint32_t priority = key ? key->number("Priority", failover::kDefaultPriority) : 0;
    const std::uint32_t rank = kHighestPriority - std::min(priority, kHighestPriority);
    entry = keys::agenda_entry(cluster_id_, due_ms, rank, group_id);
  }
  const std::string before = row.text(value::kAgenda);
  if (entry == before) return;
  if (!before.empty()) tx_.erase(before);
  if (entry.empty()) return row.remove(value::kAgenda);
  tx_.write(entry, Record{});
  row.set_text(value::kAgenda, entry);
}

}  // namespace clus::model
