#include "runner/processes/namespaces.hpp"

#include <sched.h>
#include <sys/mount.h>
#include <sys/statvfs.h>

#include <cerrno>
#include <random>
#include <tuple>

#include "runner/processes/posix.hpp"
#include "runner/processes/shared_mounts.hpp"

namespace clus::runner::processes {
namespace {

constexpr unsigned long kProcFlags = MS_NOSUID | MS_NODEV | MS_NOEXEC;

void demand(int result, const char* what) {
  const int code = errno;
  if (result != 0) throw refused_namespaces(what, code);
}

}  // namespace

void enter_namespaces(const std::string& host_name) {
  demand(::unshare(CLONE_NEWPID | (host_name.empty() ? 0 : CLONE_NEWUTS)), "create namespaces");
  if (!host_name.empty()) demand(::sethostname(host_name.data(), host_name.size()), "set a host name");

  share_mounts();
  demand(::unshare(CLONE_NEWNS), "create namespaces");
  demand(::mount(nullptr, "/proc", nullptr, MS_REC | MS_SLAVE, nullptr), "mount /proc");
}

std::function<bool()> proc_mounter() {
  struct statvfs settings {};
  const bool are_settings_fixed = ::statvfs("/proc/sys", &settings) == 0 && (settings.f_flag & ST_RDONLY) != 0;

  // Start the process IDs at a random number. If each run counted from 2, a stale PID file would often name one of the
  // agent's new processes.
  const std::string last_pid = std::to_string(1'000 + std::random_device()() % 30'000);

  return [are_settings_fixed, last_pid] {
    if (::mount("proc", "/proc", "proc", kProcFlags, nullptr) != 0) return false;
    const Descriptor counter(::open("/proc/sys/kernel/ns_last_pid", O_WRONLY | O_CLOEXEC));
    std::ignore = ::write(*counter, last_pid.data(), last_pid.size());
    return !are_settings_fixed ||
           (::mount("/proc/sys", "/proc/sys", nullptr, MS_BIND, nullptr) == 0 &&
            ::mount(nullptr, "/proc/sys", nullptr, MS_BIND | MS_REMOUNT | MS_RDONLY | kProcFlags, nullptr) == 0);
  };
}

Failure refused_namespaces(const std::string& what, int code) {
  return {Error::NotSupported, "The runner cannot " + what + ": " + errno_text(code) +
                                   ". It runs nothing that could outlive it. Run it as root with CAP_SYS_ADMIN; a "
                                   "container needs --privileged."};
}

}  // namespace clus::runner::processes
