// A virus scanner has a file open. It lets go once the library has paused three times, so no test depends on a clock.
#include <tuple>

#include "access_fixture.hpp"
#include "import_hook.hpp"

namespace clus::test {
namespace {

class Scanner : public AccessTest {
 protected:
  ~Scanner() override { release(); }

  void scan(const std::filesystem::path& path, DWORD share) {
    scanned_ = CreateFileW(path.c_str(), GENERIC_READ, share, nullptr, OPEN_ALWAYS, 0, nullptr);
    ASSERT_NE(scanned_, INVALID_HANDLE_VALUE);
    pauses_ = 0;
  }

  // Before Windows 1903, a deleted file keeps its name while it is open, and cannot be opened.
  void scan_deleted(const std::filesystem::path& path) {
    scan(path, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE);
    deleted_ = path;
  }

  // The view of a program that is ending outlives its handles and locks.
  void map(const std::filesystem::path& path) {
    const HANDLE file = CreateFileW(path.c_str(), GENERIC_READ | GENERIC_WRITE, FILE_SHARE_READ | FILE_SHARE_WRITE,
                                    nullptr, OPEN_ALWAYS, 0, nullptr);
    const HANDLE mapping = CreateFileMappingW(file, nullptr, PAGE_READWRITE, 0, 32 << 10, nullptr);
    view_ = MapViewOfFile(mapping, FILE_MAP_WRITE, 0, 0, 0);
    CloseHandle(mapping);
    CloseHandle(file);
    ASSERT_NE(view_, nullptr);
    pauses_ = 0;
  }

  void release() {
    if (view_ != nullptr) UnmapViewOfFile(std::exchange(view_, nullptr));
    if (is_scanning()) CloseHandle(std::exchange(scanned_, INVALID_HANDLE_VALUE));
    if (!deleted_.empty()) DeleteFileW(std::exchange(deleted_, {}).c_str());
  }

  bool is_scanning() const { return scanned_ != INVALID_HANDLE_VALUE; }
  std::filesystem::path path_of(const std::string& name) const {
    return name == "trace" ? trace() : name == "config" ? config_ : state_ / name;
  }

  int pauses_ = 0;
  bool is_stuck_ = false;

 private:
  bool denies(LPCWSTR path) const {
    if (deleted_.empty() || file_name(path) != file_name(deleted_.c_str())) return false;
    SetLastError(ERROR_ACCESS_DENIED);
    return true;
  }

  HANDLE scanned_ = INVALID_HANDLE_VALUE;
  void* view_ = nullptr;
  std::filesystem::path deleted_;
  CLUS_HOOK(Sleep, [this](DWORD) {
    if (++pauses_ == 3 && !is_stuck_) release();
  });
  CLUS_HOOK(CreateFileW, [this](LPCWSTR path, auto... rest) {
    return this->denies(path) ? INVALID_HANDLE_VALUE : CreateFileW(path, rest...);
  });
  CLUS_HOOK(GetFileAttributesW,
            [this](LPCWSTR path) { return denies(path) ? INVALID_FILE_ATTRIBUTES : GetFileAttributesW(path); });
  CLUS_HOOK(GetFileAttributesExW,
            [this](LPCWSTR path, auto... rest) { return !this->denies(path) && GetFileAttributesExW(path, rest...); });
  CLUS_HOOK(DeleteFileW, [this](LPCWSTR path) { return !denies(path) && DeleteFileW(path); });
};

class ScannedFile : public Scanner, public testing::WithParamInterface<std::string> {};
INSTANTIATE_TEST_SUITE_P(each, ScannedFile,
                         testing::Values("lock", "revision", "owners/left", "cluster.db", "cluster.db-wal",
                                         "cluster.db-shm", "cluster.log", "cluster.log.lock", "trace", "config"));

TEST_P(ScannedFile, is_waited_for) {
  expect_working_library("ALPHA");
  scan(path_of(GetParam()), 0);
  expect_working_library("BETA");
  EXPECT_FALSE(is_scanning());
}

TEST_P(ScannedFile, does_not_become_read_only) {
  expect_working_library("ALPHA");
  scan(path_of(GetParam()), FILE_SHARE_READ);
  expect_working_library("BETA");
}

class DeletedFile : public ScannedFile {};
INSTANTIATE_TEST_SUITE_P(each, DeletedFile,
                         testing::Values("owners/left", "cluster.db-wal", "cluster.db-shm", "cluster.log", "trace"));

TEST_P(DeletedFile, is_waited_for_until_its_name_is_free) {
  expect_working_library("ALPHA");
  scan_deleted(path_of(GetParam()));
  expect_working_library("BETA");
  EXPECT_FALSE(is_scanning());
}

TEST_F(Scanner, that_has_mapped_the_index_is_waited_for_but_not_for_ever) {
  expect_working_library("ALPHA");
  is_stuck_ = true;
  map(state_ / "cluster.db-shm");
  EXPECT_FALSE(open("ALPHA"));
  is_stuck_ = false;
  pauses_ = 0;
  expect_working_library("BETA");
  EXPECT_GE(pauses_, 3);
}

TEST_F(Scanner, that_keeps_a_deleted_owner_file_fails_no_call) {
  expect_working_library("ALPHA");
  is_stuck_ = true;
  scan_deleted(state_ / "owners" / "left");
  expect_working_library("BETA");
}

TEST_F(Scanner, that_keeps_the_lock_file_fails_the_call_with_its_name) {
  expect_working_library("ALPHA");
  is_stuck_ = true;
  scan(state_ / "lock", 0);
  EXPECT_FALSE(open("ALPHA"));
  EXPECT_NE(last_cause().find("state\\lock"), std::string::npos) << last_cause();
}

TEST_F(Scanner, that_keeps_the_trace_delays_only_one_call) {
  const Cluster cluster = create("ALPHA", {"N1"});
  is_stuck_ = true;
  for (int round = 0; round < 2; ++round) {
    scan(trace(), 0);
    EXPECT_EQ(name_of(cluster), "ALPHA");
    EXPECT_GT(std::exchange(pauses_, 0), 0);
    EXPECT_EQ(name_of(cluster), "ALPHA");
    EXPECT_EQ(pauses_, 0);
    release();
    EXPECT_EQ(name_of(cluster), "ALPHA");
  }
}

}  // namespace
}  // namespace clus::test
