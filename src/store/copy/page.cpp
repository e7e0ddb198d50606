#include "store/copy/page.hpp"

#include <fcntl.h>
#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <climits>
#include <cstring>
#include <ctime>
#include <optional>

#include "base/crc32.hpp"
#include "base/sleep.hpp"
#include "store/sqlite/failure.hpp"
#include "store/sqlite/file.hpp"
#include "store/sqlite/host_lock.hpp"

namespace clus::store {
namespace {

bool is_whole(const std::string& path) {
  const std::optional<File> file = File::open(path);
  return file && file->size() >= static_cast<std::int64_t>(CopyPage::kSize) &&
         file->read_at_start(sizeof CopyPage::magic) == CopyPage::kMagic;
}

// Returns the contents of a new status page. `count`, `history` and `opened` start at the current time, so that a
// reader of an earlier file sees them change.
std::string fresh_page() {
  using namespace std::chrono;
  std::string bytes(CopyPage::kSize, '\0');
  const auto put = [&bytes](std::size_t at, auto number) { std::memcpy(bytes.data() + at, &number, sizeof number); };
  const auto count =
      static_cast<std::uint64_t>(duration_cast<microseconds>(system_clock::now().time_since_epoch()).count());
  std::memcpy(bytes.data(), CopyPage::kMagic, sizeof CopyPage::magic);
  put(offsetof(CopyPage, count), count);
  put(offsetof(CopyPage, history), static_cast<std::uint32_t>(count));
  put(offsetof(CopyPage, opened), static_cast<std::uint32_t>(count));
  return bytes;
}

// Returns an ID made of the file's device and inode, which is not reused while the file is open or mapped.
std::uint64_t file_id(const struct stat& status) noexcept { return status.st_ino ^ std::uint64_t{status.st_dev} << 40; }

File whole_page(const std::string& path) {
  if (!is_whole(path)) {
    const std::string fresh = path + ".new";
    remove_file(fresh);
    File::create(fresh).write_at_start(fresh_page());
    rename_file(fresh, path);
  }
  let_all_read(path);
  return File::create(path);
}

void wake_all(const std::atomic<std::uint32_t>& word) noexcept {
  ::syscall(SYS_futex, &word, FUTEX_WAKE, INT_MAX, nullptr, nullptr, 0);
}

void sleep_on(const std::atomic<std::uint32_t>& word, std::uint32_t seen, std::int64_t limit_ms) noexcept {
  constexpr std::int64_t kPoll_us = 10'000;
  const timespec limit{static_cast<std::time_t>(limit_ms / 1'000), static_cast<long>(limit_ms % 1'000 * 1'000'000)};
  const long slept = ::syscall(SYS_futex, &word, FUTEX_WAIT, seen, &limit, nullptr, 0);
  // Fall back to polling if the futex fails, as it does while no file is mapped yet.
  if (slept != 0 && errno == EFAULT) sleep_us(std::min(limit_ms * 1'000, kPoll_us));
}

}  // namespace

CopyClock::CopyClock() : boot_(std::uint64_t{crc_32(this_computer()) | 1} << 32) {}

std::uint32_t CopyClock::now_ms() noexcept {
  timespec time{};
  ::clock_gettime(CLOCK_MONOTONIC_COARSE, &time);
  return static_cast<std::uint32_t>(std::int64_t{time.tv_sec} * 1'000 + time.tv_nsec / 1'000'000);
}

std::uint64_t CopyClock::until(std::uint32_t from_ms, std::int32_t time_ms) const noexcept {
  return boot_ | static_cast<std::uint32_t>(from_ms + time_ms);
}

bool CopyClock::is_before(std::uint64_t until) const noexcept {
  if ((until ^ boot_) >> 32 != 0) return false;
  const auto left = static_cast<std::int32_t>(static_cast<std::uint32_t>(until) - now_ms());
  return left > 0 && left <= kPatience_ms;
}

void let_all_read(const std::string& path) {
  if (::chmod(path.c_str(), 0644) != 0) fail(Error::AccessDenied, "cannot let others read " + path);
}

CopyPageWriter::CopyPageWriter(const std::string& path) : path_(path), file_(whole_page(path)) {
  void* const view = ::mmap(nullptr, CopyPage::kSize, PROT_READ | PROT_WRITE, MAP_SHARED, file_.handle(), 0);
  if (view == MAP_FAILED) fail(Error::NotEnoughMemory, "cannot map " + path + ": " + std::strerror(errno));
  page_ = static_cast<CopyPage*>(view);
}

CopyPageWriter::~CopyPageWriter() { ::munmap(page_, CopyPage::kSize); }

bool CopyPageWriter::is_in_place() const noexcept {
  struct stat ours {
  }, there{};
  return ::fstat(file_.handle(), &ours) == 0 && ::stat(path_.c_str(), &there) == 0 && file_id(ours) == file_id(there);
}

void CopyPageWriter::wake() noexcept {
  page_->wakes.fetch_add(1);
  wake_all(page_->wakes);
}

void CopyPageWriter::move_to(Revision logged, Revision revision) noexcept {
  // Store `logged` first: a reader that sees the new `revision` must also see the matching `logged`.
  page_->logged.store(logged);
  page_->revision.store(revision);
  page_->moves.fetch_add(1);
  wake_all(page_->moves);
}

std::string CopyPageWriter::origin() const { return {page_->origin, ::strnlen(page_->origin, CopyPage::kOriginSize)}; }

void CopyPageWriter::set_origin(const std::string& origin) noexcept {
  std::memset(page_->origin, 0, CopyPage::kOriginSize);
  std::memcpy(page_->origin, origin.data(), std::min(origin.size(), CopyPage::kOriginSize));
}

void CopyPageWriter::confirm(std::uint32_t confirmed_ms) noexcept {
  const bool was_current = clock_.is_before(page_->current_until.load());
  page_->current_until.store(clock_.until(confirmed_ms, CopyClock::kValid_ms));
  if (!was_current) wake();
}

CopyPageReader::CopyPageReader(std::string path) : path_(std::move(path)) {
  void* const view = ::mmap(nullptr, CopyPage::kSize, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (view == MAP_FAILED) fail(Error::NotEnoughMemory, std::string("cannot map a page: ") + std::strerror(errno));
  page_ = static_cast<const CopyPage*>(view);
  follow();
}

CopyPageReader::~CopyPageReader() { ::munmap(const_cast<CopyPage*>(page_), CopyPage::kSize); }

bool CopyPageReader::may_read() const noexcept {
  return ::faccessat(AT_FDCWD, path_.c_str(), R_OK, AT_EACCESS) == 0 || errno != EACCES;
}

void CopyPageReader::follow() noexcept {
  const int file = ::open(path_.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  if (file < 0) return;
  struct stat status {};
  const bool is_new = ::fstat(file, &status) == 0 && file_id(status) != file_.load() &&
                      status.st_size >= static_cast<off_t>(CopyPage::kSize);
  if (is_new &&
      ::mmap(const_cast<CopyPage*>(page_), CopyPage::kSize, PROT_READ, MAP_SHARED | MAP_FIXED, file, 0) != MAP_FAILED) {
    file_.store(file_id(status));
  }
  ::close(file);
}

bool CopyPageReader::await(Revision revision, std::int64_t limit_ms, const std::atomic<bool>* given_up) noexcept {
  using namespace std::chrono;
  constexpr std::int64_t kLook_ms = 100;
  const auto deadline = steady_clock::now() + milliseconds(limit_ms);
  for (;;) {
    const std::uint32_t ticket = this->ticket(), moves = page_->moves.load();
    const bool was_current = is_current();
    if (was_current && page_->revision.load() >= revision) return true;
    const std::int64_t left_ms = ceil<milliseconds>(deadline - steady_clock::now()).count();
    if (left_ms <= 0 || (given_up != nullptr && given_up->load())) return false;
    follow();
    if (!is_expected()) return false;
    if (was_current)
      sleep_on(page_->moves, moves, std::min(left_ms, kLook_ms));
    else
      wait(ticket, std::min(left_ms, kLook_ms));
  }
}

void CopyPageReader::wait(std::uint32_t ticket, std::int64_t limit_ms) const noexcept {
  sleep_on(page_->wakes, ticket, limit_ms);
}

void CopyPageReader::wake() const noexcept { wake_all(page_->wakes); }

}  // namespace clus::store
