#include "runner/processes/shared_mounts.hpp"

#include <sched.h>
#include <sys/mount.h>

#include <cerrno>
#include <fstream>
#include <future>
#include <optional>
#include <sstream>

#include "runner/processes/unit.hpp"

namespace clus::runner::processes {
namespace {

// The ID and propagation of a process's root mount. See proc_pid_mountinfo(5).
struct RootMount {
  std::string id{};
  std::string peer_group{}, master_group{};  // empty if the mount is not shared, or not a slave, respectively

  bool follows(const RootMount& other) const {
    if (id == other.id) return true;
    return !other.peer_group.empty() && (peer_group == other.peer_group || master_group == other.peer_group);
  }
};

// Returns the root mount of a process, or nothing if the process has exited or its root is not a mount point.
std::optional<RootMount> root_mount_of(const std::string& process) {
  std::ifstream mounts("/proc/" + process + "/mountinfo");
  std::optional<RootMount> root;
  for (std::string line; std::getline(mounts, line);) {
    std::istringstream fields(line);
    std::string id, skipped, point;
    fields >> id >> skipped >> skipped >> skipped >> point;
    if (point != "/") continue;
    root = {id};
    for (std::string field; fields >> field && field != "-";) {
      if (field.starts_with("shared:")) root->peer_group = field.substr(field.find(':') + 1);
      if (field.starts_with("master:")) root->master_group = field.substr(field.find(':') + 1);
    }
  }
  return root;
}

RootMount own_root_mount() { return root_mount_of("thread-self").value_or(RootMount{}); }

Failure unshareable(int code) {
  return {Error::NotSupported, "The runner cannot share mounts: " + errno_text(code) +
                                   ". An unmount would not reach all processes. Run it as root with CAP_SYS_ADMIN, "
                                   "outside a chroot; a container needs --privileged."};
}

}  // namespace

void share_mounts() {
  if (own_root_mount().peer_group.empty() && ::mount(nullptr, "/", nullptr, MS_REC | MS_SHARED, nullptr) != 0)
    throw unshareable(errno);
}

void share_mounts_of_systemd() {
  // Enter the mount namespace of process 1 on a separate thread, so that the caller keeps its root and working
  // directory.
  std::async(std::launch::async, [] {
    const Descriptor first(::open("/proc/1/ns/mnt", O_RDONLY | O_CLOEXEC));
    if (!first || ::unshare(CLONE_FS) != 0 || ::setns(*first, CLONE_NEWNS) != 0) throw unshareable(errno);
    share_mounts();
  }).get();
}

void require_sandboxes_to_follow_unmounts(Bus& bus, const std::stop_token& token) {
  if (!has_systemd()) return;
  const RootMount own = own_root_mount();
  for (const std::string unit : {"clusapi-etcd.service", "clusnode.service"}) {
    const auto root = root_mount_of(Unit(bus, unit, token).get_of_service("MainPID"));
    if (!root || root->follows(own)) continue;
    throw Failure(Error::BadConfiguration, "An unmount by the runner would not reach " + unit +
                                               ", which could keep a disk mounted. Run " + "\"systemctl restart " +
                                               unit + "\". If the error remains, remove the settings that give " +
                                               "clusapi-runner.service mounts of its own, such as PrivateTmp.");
  }
}

}  // namespace clus::runner::processes
