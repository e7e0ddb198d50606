#pragma once
// Creates and switches to the system user that runs the daemon and etcd. Failures are thrown.
#include <sys/types.h>

#include <string>

#include "node/host/files.hpp"

namespace clus::node {

inline constexpr char kSystemUser[] = "clusapi";

struct SystemUser {
  uid_t id = 0;
  gid_t group = 0;
  bool binds_low_ports = false;  // whether the machine's --port is below 1024
};

// Returns whether this process runs as root without --root. Otherwise, prepare_machine() and leave_root() do nothing.
bool is_root_of_system(const Files& files);

// Creates the system user with its data and log folders, and protects the allowlist. Under systemd, also makes the
// machine's mounts shared.
void prepare_machine(const Files& files);

// Gives the data, log and runtime folders to the system user, and permanently switches to that user. No other thread
// may be running.
void leave_root(const Files& files);

SystemUser make_system_user();  // returns the system user, creating it if necessary

// Permanently switches to `user`, or returns false and sets errno. Safe between fork and exec.
bool enter(const SystemUser& user) noexcept;
[[noreturn]] void refuse_entry(int code);

std::string name_of_user(uid_t id);

}  // namespace clus::node
