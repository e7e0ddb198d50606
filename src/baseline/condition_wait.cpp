// Replaces std::condition_variable::wait through the linker's --wrap. GCC 12 gave that function the symbol version
// GLIBCXX_3.4.30, which the libstdc++ of RHEL 9 lacks.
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
