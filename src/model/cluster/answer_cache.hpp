#pragma once
// Answers that take many rows to compute and that monitors ask again and again, such as the state of a large group.
// Like every cache it knows nothing about writers: any change of the store ends all its answers. So an answer must
// depend on the rows alone, and not on the clock or the caller. Errors are not kept.
//
// The ViewCache of a cluster owns it. Any thread may ask; `read` runs without the lock.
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
  // `question` names the answer, and always has the same T. `read` returns a Result<std::shared_ptr<const T>>.
  template <class T, class Read>
  Result<std::shared_ptr<const T>> get(const store::Store& store, const std::string& question, const Read& read) {
    const std::uint64_t count = store.change_count();  // before the read, so that a change during it ends the answer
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
  Mutex mutex_;  // of the following
  std::uint64_t change_count_ = 0;
  std::map<std::string, std::shared_ptr<const void>> answers_;
};

}  // namespace clus::model
