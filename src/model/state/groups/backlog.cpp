#include "model/state/groups/backlog.hpp"

#include <algorithm>
#include <utility>

#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"

namespace clus::model {
namespace {

constexpr char kBacklog[] = "Backlog";

}  // namespace

std::vector<GroupEvent> backlog_in(const Record& quorum_row) {
  std::vector<GroupEvent> events;
  const Value* const stored = quorum_row.find(kBacklog);
  if (stored == nullptr) return events;
  const Record all = decode(stored->data).value_or(Record{});
  for (const Value& each : all.values)
    if (const auto record = decode(each.data)) events.push_back(group_event_in(*record));
  return events;
}

Backlog::Backlog(Transaction& tx, std::string cluster_id)
    : tx_(tx),
      cluster_id_(std::move(cluster_id)),
      events_(backlog_in(tx.read(keys::run_quorum(cluster_id_)).value_or(Record{}))) {}

bool Backlog::has_drain_of(failover::NodeNumber node) const {
  return std::any_of(events_.begin(), events_.end(), [node](const GroupEvent& event) {
    return event.kind == GroupEvent::Kind::NodeDrained && event.node() == node;
  });
}

failover::Place Backlog::place_of(const std::string& group_id, const Record& row) const {
  failover::Place place = read_place(row);
  if (empty()) return place;
  PlaceChanges changes(tx_, cluster_id_);
  for (const GroupEvent& event : events_)
    if (!event.has_passed(group_id) && !event.applied_ahead.contains(group_id))
      (void)changes.apply(event, group_id, row, place);
  return place;
}

void Backlog::append(GroupEvent event) {
  const auto is_all = [](const GroupEvent& each) { return each.kind == GroupEvent::Kind::All; };
  if (is_all(event) && !empty() && is_all(events_.back()) && events_.back().applied_until.empty()) return;
  events_.push_back(std::move(event));
  write();
}

void Backlog::note_applied(const std::string& group_id) {
  bool is_news = false;
  for (GroupEvent& event : events_)
    if (!event.has_passed(group_id) && event.applied_ahead.insert(group_id).second) is_news = true;
  if (is_news) write();
}

void Backlog::advance_first(const std::string& applied_until) {
  GroupEvent& event = events_.front();
  event.applied_until = applied_until;
  event.applied_ahead.erase(event.applied_ahead.begin(), event.applied_ahead.upper_bound(applied_until));
  write();
}

void Backlog::remove_first() {
  events_.erase(events_.begin());
  write();
}

void Backlog::write() {
  Record all;
  for (const GroupEvent& event : events_)
    all.values.push_back({std::to_string(all.values.size()), ValueType::Binary, encode(record_of(event))});
  Record row = tx_.read(keys::run_quorum(cluster_id_)).value_or(Record{});
  if (empty())
    row.remove(kBacklog);
  else
    row.set(kBacklog, ValueType::Binary, encode(all));
  tx_.write(keys::run_quorum(cluster_id_), row);
}

bool is_full(const Transaction& tx) { return tx.has_written(1); }

bool is_overfull(const Transaction& tx) { return tx.has_written(2); }

bool GroupBatch::take(const std::string& group_id) {
  if (!std::exchange(is_empty_, false) && is_full(tx_)) return false;
  event_.applied_until = group_id;
  return true;
}

}  // namespace clus::model
