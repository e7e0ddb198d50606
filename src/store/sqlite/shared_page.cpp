#include "store/sqlite/shared_page.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <ctime>

#include "store/sqlite/failure.hpp"
#if defined(_WIN32)
#include "base/process_identity.hpp"
#include "base/sleep.hpp"
#include "store/sqlite/windows_path.hpp"
#else
#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <climits>
#endif

namespace clus::store {

#if defined(_WIN32)

PageView::PageView(const File& file) {
  const ProcessIdentity identity;
  const HANDLE mapping = CreateFileMappingW(file.handle(), nullptr, PAGE_READWRITE, 0, SharedPage::kSize, nullptr);
  if (mapping == nullptr) fail_windows(Error::AccessDenied, "cannot map the revision file");
  void* const view = MapViewOfFile(mapping, FILE_MAP_ALL_ACCESS, 0, 0, SharedPage::kSize);
  CloseHandle(mapping);
  if (view == nullptr) fail_windows(Error::NotEnoughMemory, "cannot map the revision file");
  page_ = static_cast<SharedPage*>(view);
}

PageView::~PageView() { UnmapViewOfFile(page_); }

void sleep_while(const SharedPage&, const std::atomic<std::uint32_t>& word, std::uint32_t value, std::int64_t limit_us,
                 std::uint32_t) noexcept {
  if (word.load() == value) sleep_us(std::min<std::int64_t>(limit_us, 2'000));
}

void wake(std::atomic<std::uint32_t>&, std::uint32_t) noexcept {}

#else

namespace {

void* map(const File& file, void* at, int flags) noexcept {
  return ::mmap(at, SharedPage::kSize, PROT_READ | PROT_WRITE, MAP_SHARED | flags, file.handle(), 0);
}

std::uint64_t inode_of(const File& file) noexcept {
  struct stat status {};
  return ::fstat(file.handle(), &status) == 0 ? status.st_ino : 0;
}

}  // namespace

PageView::PageView(const File& file) : inode_(inode_of(file)) {
  void* const view = map(file, nullptr, 0);
  if (view == MAP_FAILED)
    fail(Error::NotEnoughMemory, std::string("cannot map the revision file: ") + std::strerror(errno));
  page_ = static_cast<SharedPage*>(view);
}

PageView::~PageView() { ::munmap(page_, SharedPage::kSize); }

bool PageView::is_of(const std::string& path) const noexcept {
  struct stat status {};
  return ::stat(path.c_str(), &status) != 0 || status.st_ino == inode_.load(std::memory_order_relaxed);
}

bool PageView::move_to(const File& file) noexcept {
  if (map(file, page_, MAP_FIXED) == MAP_FAILED) return false;
  inode_.store(inode_of(file), std::memory_order_relaxed);
  return true;
}

void sleep_while(const SharedPage& page, const std::atomic<std::uint32_t>& word, std::uint32_t value,
                 std::int64_t limit_us, std::uint32_t who) noexcept {
  if (page.polled.load(std::memory_order_relaxed) != 0) limit_us = std::min<std::int64_t>(limit_us, kPoll_ms * 1'000);
  timespec until{};
  ::clock_gettime(CLOCK_MONOTONIC, &until);
  const std::int64_t ns = until.tv_nsec + limit_us % 1'000'000 * 1'000;
  until.tv_sec += static_cast<std::time_t>(limit_us / 1'000'000 + ns / 1'000'000'000);
  until.tv_nsec = static_cast<long>(ns % 1'000'000'000);
  ::syscall(SYS_futex, &word, FUTEX_WAIT_BITSET, value, &until, nullptr, who);
}

void wake(std::atomic<std::uint32_t>& word, std::uint32_t who) noexcept {
  ::syscall(SYS_futex, &word, FUTEX_WAKE_BITSET, INT_MAX, nullptr, nullptr, who);
}

#endif

}  // namespace clus::store
