#include "node/host/files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>

#include "node/refusal.hpp"

namespace clus::node {
namespace {

[[noreturn]] void cannot_be(const char* what, const Path& path, int code = errno) {
  const bool needs_root = (code == EACCES || code == EPERM) && ::geteuid() != 0;
  throw Refusal(path.string() + " cannot be " + what + ": " + std::strerror(code) + "." +
                (needs_root ? " Run this command as root." : ""));
}

struct flock whole_file() {
  struct flock lock = {};
  lock.l_type = F_WRLCK;
  return lock;
}

}  // namespace

void make_folder(const Path& folder, mode_t mode) {
  std::error_code error;
  std::filesystem::create_directories(folder.parent_path(), error);
  if (error) cannot_be("made", folder, error.value());
  if ((::mkdir(folder.c_str(), mode) != 0 && errno != EEXIST) || ::chmod(folder.c_str(), mode) != 0)
    cannot_be("written", folder);
}

std::optional<std::string> read_file(const Path& file) {
  std::ifstream stream(file, std::ios::binary);
  if (!stream && errno == ENOENT) return std::nullopt;
  if (!stream) cannot_be("read", file);
  return std::string(std::istreambuf_iterator<char>(stream), {});
}

void write_file(const Path& file, const std::string& text, mode_t mode) {
  std::string fresh = file.string() + ".XXXXXX";
  const int descriptor = ::mkostemp(fresh.data(), O_CLOEXEC);
  if (descriptor < 0) cannot_be("written", file);
  errno = ENOSPC;  // what a short write means
  const bool written = ::write(descriptor, text.data(), text.size()) == static_cast<ssize_t>(text.size()) &&
                       ::fchmod(descriptor, mode) == 0 && ::fsync(descriptor) == 0 &&
                       ::rename(fresh.c_str(), file.c_str()) == 0;
  const int code = errno;
  ::close(descriptor);
  if (!written) {
    ::unlink(fresh.c_str());
    cannot_be("written", file, code);
  }
  const int folder = ::open(std::filesystem::absolute(file).parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (folder < 0) return;
  ::fsync(folder);
  ::close(folder);
}

ProcessLock::ProcessLock(const Path& file, const std::string& if_taken)
    : file_(::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)) {
  if (file_ < 0) cannot_be("written", file);
  const struct flock lock = whole_file();
  if (::fcntl(file_, F_SETLK, &lock) == 0) return;
  ::close(file_);
  throw Refusal(if_taken);
}

ProcessLock::~ProcessLock() { ::close(file_); }

std::optional<pid_t> ProcessLock::holder(const Path& file) {
  const int descriptor = ::open(file.c_str(), O_RDWR | O_CLOEXEC);
  if (descriptor < 0 && errno == ENOENT) return std::nullopt;
  if (descriptor < 0) cannot_be("read", file);
  struct flock lock = whole_file();
  const bool is_held = ::fcntl(descriptor, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
  ::close(descriptor);
  return is_held ? std::optional(lock.l_pid) : std::nullopt;
}

}  // namespace clus::node
