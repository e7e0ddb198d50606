#include "node/host/files.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstring>
#include <memory>

#include "base/descriptor.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

std::atomic<bool> g_has_opened_exposed{false};

bool is_exposed(const Path& path) {
  const Files system;
  for (const Path& folder : {system.data(), system.run(), system.log().parent_path()})
    if (path.native().starts_with(folder.native() + '/')) return ::geteuid() == 0;
  return false;
}

[[noreturn]] void cannot_be(const char* what, const Path& path, int code = errno) {
  if (code == ELOOP && is_exposed(path))
    throw Refusal(path.string() + " is a link, which root does not follow there. Put the file itself in its place.");
  const bool needs_root = (code == EACCES || code == EPERM) && ::geteuid() != 0;
  throw Refusal(path.string() + " cannot be " + what + ": " + std::strerror(code) + "." +
                (needs_root ? " Run this command as root." : ""));
}

struct flock whole_file() {
  struct flock lock = {};
  lock.l_type = F_WRLCK;
  return lock;
}

Descriptor open_path(const Path& path, int flags, mode_t mode = 0) {
  if (!is_exposed(path)) return Descriptor(::open(path.c_str(), flags | O_CLOEXEC, mode));
  g_has_opened_exposed = true;
  const Descriptor folder = open_path(path.parent_path(), O_PATH | O_DIRECTORY);
  return Descriptor(
      folder ? ::openat(*folder, path.filename().c_str(), flags | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, mode) : -1);
}

Descriptor open_folder_of(const Path& path) { return open_path(absolute(path).parent_path(), O_PATH | O_DIRECTORY); }

bool take_owner_of_folder(const Path& path, const Descriptor& file, const Descriptor& folder) {
  struct stat found = {};
  return !is_exposed(path) || (::fstat(*folder, &found) == 0 && ::fchown(*file, found.st_uid, found.st_gid) == 0);
}

// Recursively changes the owner of `entry`, an O_PATH descriptor that stays on the same file even if `path` is
// replaced.
void hand_over_entry(const Descriptor& entry, const Path& path, uid_t user, gid_t group) {
  struct stat found = {};
  if (!entry && errno == ENOENT) return;
  if (!entry || ::fstat(*entry, &found) != 0) cannot_be("read", path);
  if (found.st_uid != user) {
    if (!S_ISDIR(found.st_mode) && found.st_nlink > 1)
      throw Refusal(path.string() + " cannot be given to the system user, because the file has several hard links. " +
                    "Replace it by a copy.");
    if (::fchownat(*entry, "", user, group, AT_EMPTY_PATH) != 0)
      throw Refusal(path.string() + " cannot be given to the system user: " + std::strerror(errno) +
                    ". Root needs the capability CHOWN, and a file system that keeps owners.");
  }
  if (!S_ISDIR(found.st_mode)) return;
  const std::unique_ptr<DIR, int (*)(DIR*)> names(::fdopendir(::openat(*entry, ".", O_RDONLY | O_CLOEXEC)), ::closedir);
  if (!names) cannot_be("read", path);
  while (const dirent* const each = ::readdir(names.get())) {
    const std::string name = each->d_name;
    if (name == "." || name == "..") continue;
    const Path inner = path / name;
    hand_over_entry(Descriptor(::openat(*entry, name.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC)), inner, user, group);
  }
}

}  // namespace

void make_folder(const Path& folder, mode_t mode) {
  std::error_code error;
  if (!is_exposed(folder))
    std::filesystem::create_directories(folder.parent_path(), error);
  else if (!exists(folder.parent_path()))
    make_folder(folder.parent_path(), mode);
  if (error) cannot_be("made", folder, error.value());
  const Descriptor parent = open_folder_of(folder);
  if (!parent || (::mkdirat(*parent, folder.filename().c_str(), mode) != 0 && errno != EEXIST))
    cannot_be("written", folder);
  const Descriptor made = open_path(folder, O_RDONLY | O_DIRECTORY);
  if (!made || ::fchmod(*made, mode) != 0 || !take_owner_of_folder(folder, made, parent)) cannot_be("written", folder);
}

std::optional<std::string> read_file(const Path& file) {
  const Descriptor opened = open_path(file, O_RDONLY);
  if (!opened && errno == ENOENT) return std::nullopt;
  if (!opened) cannot_be("read", file);
  std::string text;
  char bytes[16'384];
  for (ssize_t size = 0; (size = ::read(*opened, bytes, sizeof bytes)) != 0;) {
    if (size < 0) cannot_be("read", file);
    text.append(bytes, static_cast<std::size_t>(size));
  }
  return text;
}

void write_file(const Path& file, const std::string& text, mode_t mode) {
  const Descriptor folder = open_folder_of(file);
  if (!folder) cannot_be("written", file);
  const std::string name = file.filename();
  std::string fresh;
  int descriptor = -1;
  for (unsigned number = 0; descriptor < 0; ++number) {
    fresh = name + '.' + std::to_string(::getpid()) + '-' + std::to_string(number);
    descriptor = ::openat(*folder, fresh.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (descriptor < 0 && errno != EEXIST) cannot_be("written", file);
  }
  const Descriptor opened(descriptor);
  errno = ENOSPC;  // reported for a short write, which sets no errno
  if (::write(*opened, text.data(), text.size()) != static_cast<ssize_t>(text.size()) || ::fchmod(*opened, mode) != 0 ||
      !take_owner_of_folder(file, opened, folder) || ::fsync(*opened) != 0 ||
      ::renameat(*folder, fresh.c_str(), *folder, name.c_str()) != 0) {
    const int code = errno;
    ::unlinkat(*folder, fresh.c_str(), 0);
    cannot_be("written", file, code);
  }
  if (const Descriptor names(::openat(*folder, ".", O_RDONLY | O_CLOEXEC)); names) ::fsync(*names);
}

void hand_over(const Path& folder, uid_t user, gid_t group) {
  hand_over_entry(open_path(folder, O_PATH | O_DIRECTORY), folder, user, group);
}

bool has_opened_system_users_file() { return g_has_opened_exposed; }

ProcessLock::ProcessLock(const Path& file, const std::string& if_taken)
    : file_(open_path(file, O_RDWR | O_CREAT, 0600).release()) {
  if (file_ < 0) cannot_be("written", file);
  const struct flock lock = whole_file();
  if (::fcntl(file_, F_SETLK, &lock) == 0) return;
  ::close(file_);
  throw Refusal(if_taken);
}

ProcessLock::~ProcessLock() { ::close(file_); }

std::optional<pid_t> ProcessLock::holder(const Path& file) {
  const Descriptor opened = open_path(file, O_RDWR);
  if (!opened && errno == ENOENT) return std::nullopt;
  if (!opened) cannot_be("read", file);
  struct flock lock = whole_file();
  const bool is_held = ::fcntl(*opened, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
  return is_held ? std::optional(lock.l_pid) : std::nullopt;
}

}  // namespace clus::node
