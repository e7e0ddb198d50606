#pragma once
// The user as which the daemon and etcd run. Failures are thrown.
#include <sys/types.h>

#include <string>

#include "node/host/files.hpp"

namespace clus::node {

inline constexpr char kSystemUser[] = "clusapi";

struct SystemUser {
  uid_t id = 0;
  gid_t group = 0;
  bool binds_low_ports = false;  // this machine's --port is one that only root may take
};

// Returns whether this process is root, and has no --root. Otherwise nothing changes hands, and the next two do nothing.
bool is_root_of_system(const Files& files);

// Makes the user, and the folders of its data and its log. Under systemd, it also shares the mounts.
void prepare_machine(const Files& files);

// Gives the user these folders and that of the programs, and becomes that user for good. No other thread may run.
void leave_root(const Files& files);

SystemUser make_system_user();  // unless it is there

// Becomes the user for good, or sets errno. A child may call it between fork and exec.
bool enter(const SystemUser& user) noexcept;
[[noreturn]] void refuse_entry(int code);

std::string name_of_user(uid_t id);

}  // namespace clus::node
