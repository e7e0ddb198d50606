#pragma once
// Non-blocking queries of a std::future.
#include <future>

namespace clus::node {

template <class T>
bool has_result(const std::future<T>& work) {
  return work.valid() && work.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

// Returns whether an asynchronous task is still running, in which case destroying its future would block.
template <class T>
bool is_running(const std::future<T>& work) {
  return work.valid() && !has_result(work);
}

}  // namespace clus::node
