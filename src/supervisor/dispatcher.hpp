#pragma once
// Queues work for the supervisor's thread, and that thread's writes to the store. Shared by all parts of a supervisor.
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "base/cause.hpp"
#include "base/log.hpp"
#include "base/sync.hpp"
#include "supervisor/settings.hpp"

namespace clus::supervisor {

class Dispatcher {
 public:
  using Work = std::function<void()>;

  Dispatcher(model::Context its_context, Settings its_settings)
      : context(its_context), settings(std::move(its_settings)) {}

  // Queues work for the supervisor's thread, and wakes that thread. Thread-safe.
  void post(Work work) {
    const std::lock_guard lock(mutex_);
    posted_.push_back(std::move(work));
    if (watch_) watch_->interrupt();
  }

  std::deque<Work> take_posted() {
    const std::lock_guard lock(mutex_);
    return std::exchange(posted_, {});
  }

  // Returns the store watch on which the supervisor's thread blocks, or null.
  store::Watch* watch() const { return watch_.get(); }
  void set_watch(std::unique_ptr<store::Watch> watch) {
    const std::lock_guard lock(mutex_);
    watch_ = std::move(watch);
  }

  // Queues a write to the store. flush() runs the writes in order, and keeps one that fails transiently for a retry.
  void write(std::function<Status()> change) { unwritten_.push_back(std::move(change)); }
  void flush() {
    while (!unwritten_.empty() && !is_transient(unwritten_.front()().error())) unwritten_.pop_front();
    cause::forget();
  }

  void warn(const std::string& text) const {
    log::warning(text);
    if (settings.tell) settings.tell(text);
  }

  const model::Context context;
  const Settings settings;

 private:
  static bool is_transient(Error error) {
    return error == Error::Busy || error == Error::Unavailable || error == Error::OutcomeUnknown ||
           error == Error::DiskFull || error == Error::WriteFault || error == Error::ReadFault;
  }

  Mutex mutex_;  // guards posted_ and watch_
  std::deque<Work> posted_;
  std::unique_ptr<store::Watch> watch_;
  std::deque<std::function<Status()>> unwritten_;
};

}  // namespace clus::supervisor
