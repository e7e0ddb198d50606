#include "runner/processes/namespaces.hpp"

#include <sched.h>
#include <sys/mount.h>
#include <sys/statvfs.h>

#include <cerrno>
#include <fstream>
#include <random>
#include <sstream>
#include <tuple>

#include "runner/processes/posix.hpp"

namespace clus::runner::processes {
namespace {

constexpr unsigned long kProcFlags = MS_NOSUID | MS_NODEV | MS_NOEXEC;

bool is_root_shared() {
  std::ifstream mounts("/proc/thread-self/mountinfo");
  bool is_shared = false;
  for (std::string line; std::getline(mounts, line);) {
    std::string skipped, point;
    std::istringstream(line) >> skipped >> skipped >> skipped >> skipped >> point;
    if (point == "/") is_shared = line.find(" shared:") != std::string::npos;
  }
  return is_shared;
}

void demand(int result, const char* what) {
  const int code = errno;
  if (result != 0) throw refused_namespaces(what, code);
}

}  // namespace

void enter_namespaces(const std::string& host_name) {
  demand(::unshare(CLONE_NEWPID | (host_name.empty() ? 0 : CLONE_NEWUTS)), "create namespaces");
  if (!host_name.empty()) demand(::sethostname(host_name.data(), host_name.size()), "set a host name");

  // Otherwise an agent's mount would not reach the machine, and a disk that it unmounts would stay mounted for other
  // resources. systemd does the same at boot, but not in a container.
  if (!is_root_shared()) demand(::mount(nullptr, "/", nullptr, MS_REC | MS_SHARED, nullptr), "share mounts");
  demand(::unshare(CLONE_NEWNS), "create namespaces");
  demand(::mount(nullptr, "/proc", nullptr, MS_REC | MS_SLAVE, nullptr), "mount /proc");
}

std::function<bool()> proc_mounter() {
  struct statvfs settings {};
  const bool are_settings_fixed = ::statvfs("/proc/sys", &settings) == 0 && (settings.f_flag & ST_RDONLY) != 0;

  // If each run counted from 2, the pid file of the last one would often name a process of the agent itself.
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
