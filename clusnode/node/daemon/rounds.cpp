#include "node/daemon/rounds.hpp"

#include <condition_variable>
#include <mutex>
#include <utility>

#include "base/log.hpp"

namespace clus::node {
namespace {

void repeat(const std::stop_token& stop, std::chrono::milliseconds pause, const std::function<void()>& round) {
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  for (std::string told; !stop.stop_requested(); stopped.wait_for(lock, stop, pause, [] { return false; })) {
    try {
      round();
      told.clear();
    } catch (const std::exception& e) {
      if (std::exchange(told, e.what()) != e.what()) log::warning(told);
    }
  }
}

}  // namespace

Rounds::Rounds(std::chrono::milliseconds pause, std::function<void()> round)
    : thread_(repeat, pause, std::move(round)) {}

}  // namespace clus::node
