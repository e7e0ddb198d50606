#pragma once
// Caches query results that take many rows to compute and that monitors poll, such as the state of a large group. Any
// change of the store invalidates all results, so a result must depend only on rows, not on the clock or the caller.
// Errors are not cached.
//
// Each cluster's ViewCache owns one. Thread-safe; `read` runs without the lock.
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "base/sync.hpp"
#include "store/store.hpp"

namespace clus::model {

class AnswerCache {
 public:
  // Returns the cached result for the key `question`, or else calls `read` and caches its result. A key must always be
  // used with the same T.
  template <class T, class Read>
  Result<std::shared_ptr<const T>> get(const store::Store& store, const std::string& question, const Read& read) {
    // Read the store's change count before computing the result, so that a concurrent change invalidates the result.
    const std::uint64_t count = store.change_count();
    std::unique_lock lock(mutex_);
    if (const auto known = answers_.find(question); known != answers_.end() && count == change_count_)
      return std::static_pointer_cast<const T>(known->second);
    lock.unlock();
    Result<std::shared_ptr<const T>> answer = read();
    if (!answer) return answer;
    lock.lock();
    if (count != change_count_) answers_.clear();
    change_count_ = count;
    answers_.insert_or_assign(question, *answer);
    return answer;
  }

 private:
  Mutex mutex_;  // guards change_count_ and answers_
  std::uint64_t change_count_ = 0;
  std::map<std::string, std::shared_ptr<const void>> answers_;
};

}  // namespace clus::model
