#include "engine/played_computers.hpp"

#include <mutex>
#include <utility>

#if defined(_WIN32)
#include <windows.h>
#else
#include <pthread.h>
#endif

namespace clus::engine {

std::uintptr_t calling_thread() {
#if defined(_WIN32)
  return GetCurrentThreadId();
#else
  return pthread_self();
#endif
}

PlayedComputers::Role::Role(PlayedComputers& all, std::optional<std::string> computer, bool is_staging) : all_(all) {
  const std::lock_guard lock(all.mutex_);
  entry_ = all.entries_.insert(all.entries_.begin(), Entry{calling_thread(), std::move(computer), is_staging});
  all.has_entries_ = true;
}

PlayedComputers::Role::~Role() {
  const std::lock_guard lock(all_.mutex_);
  all_.entries_.erase(entry_);
  all_.has_entries_ = !all_.entries_.empty();
}

std::optional<std::string> PlayedComputers::of_this_thread() {
  const std::lock_guard lock(mutex_);
  for (const Entry& entry : entries_)
    if (entry.thread == calling_thread() && entry.computer) return entry.computer;
  return std::nullopt;
}

bool PlayedComputers::is_staging() {
  if (!has_entries_) return false;
  const std::lock_guard lock(mutex_);
  for (const Entry& entry : entries_)
    if (entry.thread == calling_thread() && entry.is_staging) return true;
  return false;
}

bool PlayedComputers::is_direct() {
  const std::lock_guard lock(mutex_);
  for (const Entry& entry : entries_)
    if (entry.thread == calling_thread() && (!entry.computer || entry.computer->empty())) return true;
  return false;
}

}  // namespace clus::engine
