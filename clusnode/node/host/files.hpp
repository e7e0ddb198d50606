#pragma once
// The files of a machine. Failures are thrown.
//
// Below "/", the folders of data(), run() and log() belong to the system user, who may put anything there. Within them
// root follows no link, and what it makes belongs to the owner of the folder.
#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>

#include "config/site.hpp"

namespace clus::node {

using Path = std::filesystem::path;

struct Files {
  Path root = "/";

  Path configuration() const { return root / config::kMachineConfiguration; }  // of programs
  Path site_key() const { return configuration().parent_path() / "site.key"; }
  Path permissions() const { return configuration().parent_path() / "resources.json"; }  // what may run here
  Path fence_agents() const { return configuration().parent_path() / "fencing.json"; }

  Path data() const { return root / "var/lib/clusapi"; }  // for the daemon's user alone
  Path settings() const { return data() / "machine.json"; }
  Path member_data() const { return data() / "etcd"; }
  Path member_socket() const { return data() / "etcd:0"; }  // etcd wants a port in the name
  Path member_identity() const { return data() / "member.pem"; }
  Path member_authorities() const { return data() / "authorities.pem"; }
  Path daemon_lock() const { return data() / "daemon.lock"; }
  Path command_lock() const { return data() / "command.lock"; }
  Path recovery_lock() const { return data() / "recovery.lock"; }  // keeps the daemon and etcd from starting

  Path run() const { return root / config::kDaemonFolder; }  // who may enter it may use the site
  Path socket() const { return run() / config::kDaemonSocket; }
  Path copy() const { return run() / config::kCopyFolder; }
  Path local_certificate() const { return run() / config::kLocalCertificate; }
  Path name() const { return run() / config::kNameFile; }
  Path clock() const { return run() / config::kClockFile; }

  Path log() const { return root / "var/log/clusapi/clusnode.log"; }

  // The runner is root, so its folders are root's.
  Path runner_run() const { return root / "run/clusapi-runner"; }
  Path runner_lock() const { return runner_run() / "runner.lock"; }
  Path stop_list() const { return runner_run() / "stop-list"; }
  Path permissions_lock() const { return runner_run() / "permissions.lock"; }  // of a command that changes the file
  Path foreground_lock() const { return runner_run() / "foreground.lock"; }    // of the parent of daemon and runner
  Path runner_logs() const { return root / "var/log/clusapi-runner"; }
  Path runner_log() const { return runner_logs() / "runner.log"; }
};

void make_folder(const Path& folder, mode_t mode);  // one that is there gets the mode, too

std::optional<std::string> read_file(const Path& file);  // nothing: there is no such file

// Replaces the file as a whole. It is on the disk when this returns.
void write_file(const Path& file, const std::string& text, mode_t mode);

// Gives a folder and all that is in it to a user. Links in it are not followed. A group of -1 stays as it is.
void hand_over(const Path& folder, uid_t user, gid_t group);

// Returns whether this process has, as root, opened a file that the system user can write.
bool has_opened_system_users_file();

// A lock that ends with its process at the latest, and by which others find that process.
class ProcessLock {
 public:
  ProcessLock(const Path& file, const std::string& if_taken);
  ~ProcessLock();
  ProcessLock(const ProcessLock&) = delete;
  ProcessLock& operator=(const ProcessLock&) = delete;

  static std::optional<pid_t> holder(const Path& file);  // not for the holder itself

 private:
  const int file_;
};

}  // namespace clus::node
