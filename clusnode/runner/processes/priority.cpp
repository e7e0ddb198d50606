#include "runner/processes/priority.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <charconv>
#include <iterator>
#include <tuple>

#include "base/descriptor.hpp"

namespace clus::runner {

void raise_thread_priority(Priority priority) {
  const int value = static_cast<int>(priority);
  if (::getpriority(PRIO_PROCESS, 0) > value) ::setpriority(PRIO_PROCESS, 0, value);
}

void raise_session_priority(Priority priority) {
  if (::getsid(0) != ::getpid()) return;
  char text[4];
  const char* const end = std::to_chars(text, std::end(text), static_cast<int>(priority)).ptr;
  if (const Descriptor file(::open("/proc/self/autogroup", O_WRONLY | O_CLOEXEC)); file)
    std::ignore = ::write(*file, text, static_cast<std::size_t>(end - text));
}

void raise_process_priority(Priority priority) {
  raise_thread_priority(priority);
  raise_session_priority(priority);
}

}  // namespace clus::runner
