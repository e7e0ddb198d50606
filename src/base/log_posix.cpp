#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "base/log_system.hpp"

namespace clus::log::system {

namespace {

constexpr mode_t kOwnerOnly = 0600;

Error from_errno(int code) {
  switch (code) {
    case EACCES: case EPERM: case EROFS: case EISDIR: case ELOOP: return Error::AccessDenied;
    case ENOENT: case ENOTDIR: return Error::FileNotFound;
    case ENOSPC: case EDQUOT: return Error::DiskFull;
    case ENOMEM: return Error::NotEnoughMemory;
    default: return Error::WriteFault;
  }
}

// Asks for no time of the file where it can. Once asked, Linux 6.13 and later stamp its next write with the exact time, and
// with it the next write of any other file. The next commit to a database may then have to sync an inode, too.
bool is_regular(int descriptor) {
#if defined(STATX_TYPE)
  struct statx type {};
  if (statx(descriptor, "", AT_EMPTY_PATH, STATX_TYPE, &type) == 0) return S_ISREG(type.stx_mode);
#endif
  struct stat status {};
  return fstat(descriptor, &status) == 0 && S_ISREG(status.st_mode);
}

struct flock of_first_byte(short type) {
  struct flock lock {};
  lock.l_type = type;
  lock.l_whence = SEEK_SET;
  lock.l_len = 1;
  return lock;
}

int descriptor_of(std::intptr_t handle) { return static_cast<int>(handle); }

// O_NONBLOCK: a pipe without a reader is refused instead of waited for. O_NOFOLLOW: a link may lead anywhere.
int open_owned(const std::string& path, int flags) {
  return ::open(path.c_str(), flags | O_WRONLY | O_CREAT | O_CLOEXEC | O_NOCTTY | O_NONBLOCK | O_NOFOLLOW, kOwnerOnly);
}

}  // namespace

Result<File> File::open_log(const std::string& path) {
  const int descriptor = open_owned(path, O_APPEND);
  if (descriptor < 0) return from_errno(errno);
  File file{descriptor};
  if (!is_regular(descriptor)) return Error::NotSupported;
  return file;
}

Result<File> File::open_lock(const std::string& path) {
  const int descriptor = open_owned(path, 0);
  if (descriptor < 0) return from_errno(errno);
  return File{descriptor};
}

File::~File() {
  if (handle_ == kNone) return;
  struct flock first_byte = of_first_byte(F_UNLCK);   // a child that has just been forked holds the same open file
  if (is_locked_) fcntl(descriptor_of(handle_), F_OFD_SETLK, &first_byte);
  ::close(descriptor_of(handle_));
}

std::size_t File::size() const {
  const off_t end = lseek(descriptor_of(handle_), 0, SEEK_END);     // not fstat: see is_regular()
  return end < 0 ? 0 : static_cast<std::size_t>(end);
}

bool File::try_lock() {
  // A lock of the open file, not of the process: it also holds between two copies of this library in one process,
  // and it is the same kind as that which Wine takes for a Windows process.
  struct flock first_byte = of_first_byte(F_WRLCK);
  is_locked_ = fcntl(descriptor_of(handle_), F_OFD_SETLK, &first_byte) == 0;
  return is_locked_;
}

void File::append(std::string_view line, bool alone) {
  ssize_t written = 0;
  do written = ::write(descriptor_of(handle_), line.data(), line.size());
  while (written < 0 && errno == EINTR);
  const bool torn = written > 0 && static_cast<std::size_t>(written) < line.size();
  if (torn && alone && ftruncate(descriptor_of(handle_), static_cast<off_t>(size()) - written) != 0) return;  // the disk is full
}

bool replace_file(const std::string& from, const std::string& to) { return rename(from.c_str(), to.c_str()) == 0; }

void write_to_stderr(std::string_view line) {
  while (!line.empty()) {
    const ssize_t written = ::write(STDERR_FILENO, line.data(), line.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return;
    line.remove_prefix(static_cast<std::size_t>(written));
  }
}

unsigned long process_id() { return static_cast<unsigned long>(getpid()); }

}  // namespace clus::log::system
