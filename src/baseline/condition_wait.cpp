// GCC 12 gave std::condition_variable::wait a new symbol version, GLIBCXX_3.4.30. The linker sends its calls here.
#include <pthread.h>

#include <condition_variable>
#include <mutex>

namespace clus::baseline {

void wait(std::condition_variable* condition, std::unique_lock<std::mutex>& lock) __asm__(
    "__wrap__ZNSt18condition_variable4waitERSt11unique_lockISt5mutexE");

void wait(std::condition_variable* condition, std::unique_lock<std::mutex>& lock) {
  pthread_cond_wait(condition->native_handle(), lock.mutex()->native_handle());
}

}  // namespace clus::baseline
