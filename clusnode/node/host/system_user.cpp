#include "node/host/system_user.hpp"

#include <grp.h>
#include <linux/capability.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>
#include <cstring>

#include "node/host/process.hpp"
#include "node/host/secrets.hpp"
#include "node/host/settings.hpp"
#include "node/refusal.hpp"
#include "runner/processes/shared_mounts.hpp"

namespace clus::node {
namespace {

constexpr gid_t kSameGroup = static_cast<gid_t>(-1);

bool has_low_port() {
  constexpr std::uint16_t kFirstFreePort = 1'024;
  try {
    const auto settings = find_settings(Files());
    return settings && settings->self.port < kFirstFreePort;
  } catch (const Refusal&) {  // callers that need the settings report the error
    return false;
  }
}

void add_system_user() {
  const bool has_group = ::getgrnam(kSystemUser) != nullptr;
  const Command useradd = {"/usr/sbin/useradd",
                           "--system",
                           has_group ? std::string("--gid=") + kSystemUser : "--user-group",
                           "--home-dir=/nonexistent",
                           "--shell=/usr/sbin/nologin",
                           kSystemUser};
  if (succeeds_as_caller(useradd, STDERR_FILENO) || ::getpwnam(kSystemUser) != nullptr) return;
  throw Refusal(std::string("There is no user ") + kSystemUser + ", as which the daemon and etcd run, and " +
                useradd.front() +
                " cannot create it. Add a system user of that name, to the image if this is a container.");
}

// Rejects symbolic links to etcd's data folders. A link's target would keep its old owner, and the systemd units could
// not write there.
void refuse_linked_data(const Files& files) {
  const Path member = files.member_data() / "member";
  for (const Path& folder : {files.member_data(), member, member / "snap", member / "wal"}) {
    if (std::error_code missing; is_symlink(folder, missing))
      throw Refusal(folder.string() + " is a link, which etcd cannot use as the user " + kSystemUser +
                    ". Run \"clusnode stop\", replace the link by a folder, and mount the data there: \"mount --bind " +
                    weakly_canonical(folder, missing).string() + " " + folder.string() +
                    "\", and the same in /etc/fstab. Then run \"clusnode start\".");
  }
}

// Creates the data and log folders, and gives them to `user`. The log folder is optional, because the disk may be full.
void make_own_folders(const Files& files, const SystemUser& user) {
  refuse_linked_data(files);
  make_folder(files.data(), 0700);
  hand_over(files.data(), user.id, user.group);
  std::error_code without_log;
  create_directories(files.log().parent_path(), without_log);
  hand_over(files.log().parent_path(), user.id, user.group);
}

// Drops all capabilities, except CAP_NET_BIND_SERVICE if it is requested and available. Child programs inherit that
// capability.
bool limit_capabilities(bool binds_low_ports) noexcept {
  constexpr unsigned kBind = 1U << CAP_NET_BIND_SERVICE;
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  const __user_cap_data_struct none[2] = {}, one[2] = {{kBind, kBind, kBind}, {}};
  if (!binds_low_ports || ::syscall(SYS_capset, &header, one) != 0) return ::syscall(SYS_capset, &header, none) == 0;
  ::prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_NET_BIND_SERVICE, 0, 0);
  return true;
}

}  // namespace

bool is_root_of_system(const Files& files) { return files.root == Files().root && ::geteuid() == 0; }

void prepare_machine(const Files& files) {
  if (!is_root_of_system(files)) return;
  make_own_folders(files, make_system_user());
  protect_allowlist(files);
  // Make the mounts shared before systemd creates the units' mount namespaces. The resource runner reports a failure
  // later.
  if (runner::processes::has_systemd()) runner::processes::outcome_of(runner::processes::share_mounts_of_systemd);
}

void leave_root(const Files& files) {
  if (!is_root_of_system(files)) return;
  const SystemUser user = make_system_user();
  make_own_folders(files, user);
  if (!exists(files.run())) make_folder(files.run(), 0755);  // etcd's unit may start before the daemon
  hand_over(files.run(), user.id, kSameGroup);               // keep the group, which controls who may use the site
  if (::chdir("/") != 0 || !enter(user)) refuse_entry(errno);
}

SystemUser make_system_user() {
  if (::getpwnam(kSystemUser) == nullptr) add_system_user();
  const bool binds_low_ports = has_low_port();
  const passwd* const found = ::getpwnam(kSystemUser);
  if (found == nullptr || found->pw_uid == 0)
    throw Refusal(std::string("The user ") + kSystemUser + " needs an id of its own, other than that of root.");
  return {found->pw_uid, found->pw_gid, binds_low_ports};
}

bool enter(const SystemUser& user) noexcept {
  // Save the parent-death signal to set it again, because the kernel clears it when the user changes.
  int signal = 0;
  const pid_t parent = ::getppid();
  if (::prctl(PR_GET_PDEATHSIG, &signal) != 0 || (user.binds_low_ports && ::prctl(PR_SET_KEEPCAPS, 1, 0, 0, 0) != 0) ||
      ::setgroups(0, nullptr) != 0 || ::setresgid(user.group, user.group, user.group) != 0 ||
      ::setresuid(user.id, user.id, user.id) != 0 || !limit_capabilities(user.binds_low_ports) ||
      ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || ::prctl(PR_SET_PDEATHSIG, signal) != 0)
    return false;
  if (signal != 0 && ::getppid() != parent) ::kill(::getpid(), signal);
  return true;
}

void refuse_entry(int code) {
  throw Refusal(std::string("Root cannot become the user ") + kSystemUser + ": " + std::strerror(code) +
                ". Give it the capabilities SETUID and SETGID, or start clusnode as a user who owns its folders.");
}

std::string name_of_user(uid_t id) {
  const passwd* const found = ::getpwuid(id);
  return found == nullptr ? std::to_string(id) : found->pw_name;
}

}  // namespace clus::node
