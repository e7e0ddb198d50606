#pragma once
// Looks at work in another thread without waiting for it.
#include <future>

namespace clus::node {

template <class T>
bool has_result(const std::future<T>& work) {
  return work.valid() && work.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

// Destroying such a future would wait.
template <class T>
bool is_running(const std::future<T>& work) {
  return work.valid() && !has_result(work);
}

}  // namespace clus::node
