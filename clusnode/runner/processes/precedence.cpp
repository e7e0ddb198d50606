#include "runner/processes/precedence.hpp"

#include <sched.h>
#include <sys/mman.h>
#include <sys/resource.h>

#include <string_view>
#include <tuple>

#include "runner/processes/posix.hpp"

namespace clus::runner::processes {
namespace {

rlimit limit_of(int resource) {
  rlimit limit{};
  ::getrlimit(resource, &limit);
  return limit;
}

// Returns the original limit of open files, to restore in children: programs that use select() fail with a higher one.
const rlimit& usual_descriptors() {
  static const rlimit usual = limit_of(RLIMIT_NOFILE);
  return usual;
}

void set_oom_score(std::string_view score) {
  const Descriptor file(::open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC));
  std::ignore = ::write(*file, score.data(), score.size());
}

// Returns whether this process may lock unlimited memory; otherwise MCL_FUTURE would make allocations fail. Tries to
// exceed RLIMIT_MEMLOCK, because a privileged process is exempt from it.
bool may_lock_any_amount() {
  const rlim_t limit = limit_of(RLIMIT_MEMLOCK).rlim_cur;
  if (limit == RLIM_INFINITY) return true;
  const std::size_t size = limit + (1U << 20U);
  void* const trial = ::mmap(nullptr, size, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_LOCKED, -1, 0);
  return trial != MAP_FAILED && ::munmap(trial, size) == 0;
}

}  // namespace

void claim_precedence() {
  const rlimit all{usual_descriptors().rlim_max, usual_descriptors().rlim_max};
  ::setrlimit(RLIMIT_NOFILE, &all);
  set_oom_score("-1000");

  // Load and lock all code now. Lock later mappings, such as thread stacks, only as their pages are used.
  if (may_lock_any_amount() && ::mlockall(MCL_CURRENT) == 0) ::mlockall(MCL_FUTURE | MCL_ONFAULT);
}

void drop_precedence() {
  const sched_param ordinary{};
  ::sched_setscheduler(0, SCHED_OTHER, &ordinary);
  if (::getpriority(PRIO_PROCESS, 0) < 0) ::setpriority(PRIO_PROCESS, 0, 0);
  set_oom_score("0");
  ::setrlimit(RLIMIT_NOFILE, &usual_descriptors());
}

}  // namespace clus::runner::processes
