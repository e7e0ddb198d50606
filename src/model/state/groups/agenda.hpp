#pragma once
// The agenda is a cluster's stored timer queue: it says when each group must be re-evaluated. A group has at most one
// entry, whose key is kept in the group's run-time row. Entries with equal times are ordered by descending priority,
// then with the core group first, then by group name.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

class Agenda {
 public:
  Agenda(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}

  // Returns the store keys of the earliest `limit` timers that are due by `time_ms`. keys::agenda_time() and
  // keys::agenda_group() parse these keys.
  std::vector<std::string> due_by(std::int64_t time_ms, std::size_t limit) const;

  enum class Work { None, Backlog, Due, ClockSetBack };
  struct Next {
    Work work = Work::None;
    std::int64_t at_ms = 0;  // due time of the earliest timer, if `work` is Due
  };
  // Returns what the cluster must process next: queued group events (Backlog), or else an expired timer (Due). Returns
  // ClockSetBack if the earliest timer is not due, and its write time lies in the future.
  Next next(std::int64_t now_ms) const;
  // Returns the timers, among the earliest `limit`, whose write time lies in the future because the clock was set back.
  std::vector<std::string> ahead_of(std::int64_t now_ms, std::size_t limit) const;
  void renew(const std::string& entry);  // rewrites a timer with the current write time, after the clock was set back

  // Sets a group's timer to `due_ms`, or cancels the timer if `due_ms` is 0. Records the entry's key in `row`, the
  // group's run-time row, which the caller must write. The timer concerns `resources`, or without any, the whole group.
  void put(Record& row, const std::string& group_id, std::int64_t due_ms,
           const std::vector<std::string>& resources = {});
  // Returns the IDs of the resources that a timer concerns, or none if it concerns its whole group.
  std::vector<std::string> resources_of(const std::string& entry) const;

 private:
  std::vector<std::string> first(std::size_t limit) const;
  bool is_ahead_of(std::int64_t now_ms, const std::string& entry) const;

  Transaction& tx_;
  const std::string cluster_id_;
};

}  // namespace clus::model
