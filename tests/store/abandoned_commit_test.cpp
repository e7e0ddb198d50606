// A commit that is complete in the write-ahead log, but that its writer has not made visible.
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <utility>

#include "faulty_vfs.hpp"
#include "stores.hpp"

namespace clus::store::test {
namespace {

class AbandonedCommit : public testing::Test {
 protected:
  AbandonedCommit() { put(store(), "kept", ""); }
  ~AbandonedCommit() override {
    if (writer_ > 0) end_writer(SIGKILL);
  }

  Opened open() { return *open_sqlite(state_in(folder_), {.vfs = FaultyVfs::kName}); }
  Store& store() { return *opened_.store; }

  // Another process puts "late", and stops before it syncs the log.
  void stop_writer_in_its_commit() {
    const pid_t child = ::fork();
    ASSERT_GE(child, 0);
    if (child == 0) {
      vfs_.before_sync = [] { ::raise(SIGSTOP); };
      ::_exit(store().txn(put_of("late", "")) ? 0 : 1);
    }
    int status = 0;
    ASSERT_EQ(::waitpid(child, &status, WUNTRACED), child);
    ASSERT_TRUE(WIFSTOPPED(status));
    writer_ = child;
    EXPECT_EQ(keys_of(read(store(), everything())), "kept");  // which also opens the files that the fork has closed
    ::usleep(1'000);                                          // a reader does not try the lock again at once
  }

  int end_writer(int signal) {
    int status = 0;
    ::kill(writer_, signal);
    ::waitpid(std::exchange(writer_, 0), &status, 0);
    return status;
  }

  void kill_writer_in_its_commit() {
    ASSERT_NO_FATAL_FAILURE(stop_writer_in_its_commit());
    end_writer(SIGKILL);
    ASSERT_EQ(keys_after_a_crash(), "kept late");  // which is right as long as nobody has seen otherwise
  }

  // Returns what the next process would find if all were killed now.
  std::string keys_after_a_crash() const {
    const Folder copy;
    std::filesystem::copy(folder_ / "state", copy / "state", std::filesystem::copy_options::recursive);
    return keys_of(read(*open_sqlite(state_in(copy))->store, everything()));
  }

  FaultyVfs vfs_;
  Folder folder_;
  Opened opened_ = open();
  pid_t writer_ = 0;
};

TEST_F(AbandonedCommit, is_not_recovered_after_a_cached_read) {
  kill_writer_in_its_commit();
  EXPECT_EQ(keys_of(read(store(), everything())), "kept");
  EXPECT_EQ(keys_after_a_crash(), "kept");
  EXPECT_EQ(put(store(), "next", ""), 3);
  EXPECT_EQ(keys_after_a_crash(), "kept next");
}

TEST_F(AbandonedCommit, is_not_recovered_after_a_read_by_a_newcomer) {
  kill_writer_in_its_commit();
  EXPECT_EQ(commit(*open().store, {.then = {everything()}}), 2);
  EXPECT_EQ(keys_after_a_crash(), "kept");
}

TEST_F(AbandonedCommit, is_not_recovered_after_the_change_count_was_found_unchanged) {
  const auto before = store().change_count();
  kill_writer_in_its_commit();
  EXPECT_EQ(store().change_count(), before);
  EXPECT_EQ(keys_after_a_crash(), "kept");
}

TEST_F(AbandonedCommit, is_not_recovered_after_a_deletion_has_found_nothing) {
  kill_writer_in_its_commit();
  EXPECT_EQ(erase(store(), "late"), 2);
  EXPECT_EQ(keys_after_a_crash(), "kept");
}

TEST_F(AbandonedCommit, is_not_recovered_after_a_watch_has_found_nothing) {
  const auto watch = *store().watch("late", {}, 0);
  kill_writer_in_its_commit();
  EXPECT_EQ(watch->next(0).error(), Error::WaitTimeout);
  EXPECT_EQ(keys_after_a_crash(), "kept");
}

TEST_F(AbandonedCommit, of_a_failed_sync_is_not_recovered_after_a_read) {
  vfs_.syncs_left = 0;
  EXPECT_EQ(store().txn(put_of("late", "")).error(), Error::OutcomeUnknown);
  EXPECT_EQ(keys_after_a_crash(), "kept late");
  EXPECT_FALSE(get(store(), "late"));  // while the disk still fails
  vfs_.heal();
  EXPECT_EQ(keys_after_a_crash(), "kept");
}

TEST_F(AbandonedCommit, is_not_mistaken_for_the_commit_of_a_slow_writer) {
  ASSERT_NO_FATAL_FAILURE(stop_writer_in_its_commit());
  EXPECT_EQ(end_writer(SIGCONT), 0);
  EXPECT_EQ(keys_of(read(store(), everything())), "kept late");
  EXPECT_EQ(keys_after_a_crash(), "kept late");
}

}  // namespace
}  // namespace clus::store::test
