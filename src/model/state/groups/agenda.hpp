#pragma once
// The agenda of a cluster: which group is to be looked at, and when. A group stands there once at most, and its run-time
// row says where. Groups that are due at the same time come by their priority, then the core group, then by name.
#include <cstdint>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

class Agenda {
 public:
  Agenda(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}

  // The first entries of those that are due by then: keys, out of which keys::agenda_time() and agenda_group() read.
  std::vector<std::string> due_by(std::int64_t time_ms, std::size_t limit) const;

  enum class Work { None, Backlog, Due, ClockSetBack };
  struct Next {
    Work work = Work::None;
    std::int64_t at_ms = 0;  // of what is Due
  };
  // Tells of the first entry, unless there is a backlog.
  // ClockSetBack: it is not due, but was written later than now.
  Next next(std::int64_t now_ms) const;
  // The first entries, those of them that were written later than now.
  std::vector<std::string> ahead_of(std::int64_t now_ms, std::size_t limit) const;
  void renew(const std::string& entry);  // it counts as written now

  // Changes `row`, which the caller writes. 0: never.
  void put(Record& row, const std::string& group_id, std::int64_t due_ms);

 private:
  std::vector<std::string> first(std::size_t limit) const;
  bool is_ahead_of(std::int64_t now_ms, const std::string& entry) const;

  Transaction& tx_;
  const std::string cluster_id_;
};

}  // namespace clus::model
