#pragma once
// Helpers for pipes, errno messages, threads and timeouts.
#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <string>
#include <system_error>
#include <thread>
#include <utility>

#include "base/clock.hpp"
#include "base/descriptor.hpp"

namespace clus::runner::processes {

struct Pipe {
  Descriptor reader, writer;

  bool open() {
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) return false;
    reader = Descriptor(ends[0]);
    writer = Descriptor(ends[1]);
    return true;
  }
  bool open_for_polling() { return open() && ::fcntl(*reader, F_SETFL, O_NONBLOCK) == 0; }
};

inline std::string errno_text(int code) { return std::generic_category().message(code); }

// Starts a thread with all signals blocked, so that it receives none of the runner's signals.
template <class Work>
std::jthread deaf_thread(Work work) {
  struct Mask {
    sigset_t before{};
    ~Mask() { ::pthread_sigmask(SIG_SETMASK, &before, nullptr); }
  } mask;
  sigset_t all;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &mask.before);
  return std::jthread(std::move(work));
}

// Sleeps for `time_ms`. Returns false, at once, if the token is stopped.
inline bool rest(Millis time_ms, const std::stop_token& token) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any().wait_for(lock, token, std::chrono::milliseconds(time_ms), [] { return false; });
  return !token.stop_requested();
}

// A timeout: provides a stop token that is stopped after `time_ms`, or when `outer` is stopped.
class Patience {
 public:
  Patience(Millis time_ms, const std::stop_token& outer)
      : timer_(deaf_thread([this, time_ms](const std::stop_token& own) {
          if (rest(time_ms, own)) source_.request_stop();
        })),
        link_(outer, Stop{&source_}) {}

  std::stop_token token() const { return source_.get_token(); }

 private:
  struct Stop {
    std::stop_source* source;
    void operator()() const { source->request_stop(); }
  };

  std::stop_source source_;
  std::jthread timer_;
  std::stop_callback<Stop> link_;
};

}  // namespace clus::runner::processes
