#include "node/host/whole_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <random>

#include "node/refusal.hpp"

namespace clus::node {

WholeFile::WholeFile(const Path& file)
    : file_(absolute(file)), draft_(file_.string() + ".part" + std::to_string(std::random_device()())) {
  descriptor_ = ::open(file_.parent_path().c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
  has_draft_ = descriptor_ < 0;  // not every file system supports O_TMPFILE
  if (has_draft_) descriptor_ = ::open(draft_.c_str(), O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, 0600);
  require(descriptor_ >= 0);
}

WholeFile::~WholeFile() {
  ::close(descriptor_);
  if (has_draft_) ::unlink(draft_.c_str());
}

void WholeFile::append(std::string_view bytes) {
  constexpr std::size_t kWorthWriting = 256 << 10;
  pending_ += bytes;
  if (pending_.size() >= kWorthWriting) flush();
}

void WholeFile::publish() {
  flush();
  require(::fsync(descriptor_) == 0);
  const std::string nameless = "/proc/self/fd/" + std::to_string(descriptor_);
  require(has_draft_ || ::linkat(AT_FDCWD, nameless.c_str(), AT_FDCWD, draft_.c_str(), AT_SYMLINK_FOLLOW) == 0);
  has_draft_ = true;
  require(::rename(draft_.c_str(), file_.c_str()) == 0);
  has_draft_ = false;
  const int folder = ::open(file_.parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (folder < 0) return;
  ::fsync(folder);
  ::close(folder);
}

void WholeFile::flush() {
  for (std::string_view rest = pending_; !rest.empty();) {
    const ssize_t written = ::write(descriptor_, rest.data(), rest.size());
    require(written > 0);
    rest.remove_prefix(static_cast<std::size_t>(written));
  }
  pending_.clear();
}

void WholeFile::require(bool has_worked) const {
  if (has_worked) return;
  const std::string why = std::strerror(errno);
  throw Refusal(file_.string() + " cannot be written: " + why + ".");
}

}  // namespace clus::node
