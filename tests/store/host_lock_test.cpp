#include "store/sqlite/host_lock.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <future>
#include <optional>

#include "../files.hpp"
#include "store/sqlite/failure.hpp"

namespace clus::store {
namespace {

class HostLockTest : public testing::Test {
 protected:
  Error open(std::optional<HostLock>& lock, const char* computer) {
    const Status opened = contain([&]() -> Status {
      lock.emplace(clus::test::utf8(folder_ / "host"), computer);
      return {};
    });
    return opened.error();
  }

  clus::test::Folder folder_;
};

TEST_F(HostLockTest, is_shared_by_the_processes_of_one_computer) {
  std::optional<HostLock> one, two, three;
  EXPECT_EQ(open(one, "a"), Error::None);
  EXPECT_EQ(open(two, "a"), Error::None);
  one.reset();
  EXPECT_EQ(open(three, "a"), Error::None);
}

TEST_F(HostLockTest, waits_for_a_process_of_this_computer_that_is_claiming_the_file) {
  std::optional<HostLock> lock;
  std::optional claimer(File::create(clus::test::utf8(folder_ / "host")));
  ASSERT_TRUE(claimer->try_lock(File::Lock::Exclusive, HostLock::kHostByte));
  auto opened = std::async(std::launch::async, [&] { return open(lock, "a"); });
  (void)opened.wait_for(std::chrono::milliseconds(50));
  claimer.reset();
  EXPECT_EQ(opened.get(), Error::None);
}

TEST_F(HostLockTest, keeps_other_computers_out_until_the_last_process_has_gone) {
  std::optional<HostLock> one, two, other;
  EXPECT_EQ(open(one, "a"), Error::None);
  EXPECT_EQ(open(two, "a"), Error::None);
  EXPECT_EQ(open(other, "b"), Error::AccessDenied);
  one.reset();
  EXPECT_EQ(open(other, "b"), Error::AccessDenied);
  two.reset();
  EXPECT_EQ(open(other, "b"), Error::None);
  EXPECT_EQ(open(one, "a"), Error::AccessDenied);
}

TEST_F(HostLockTest, is_not_needed_on_a_local_disk) {
  EXPECT_FALSE(is_on_network(clus::test::utf8(folder_.path())));
  EXPECT_EQ(this_computer(), this_computer());
  EXPECT_FALSE(this_computer().empty());
}

}  // namespace
}  // namespace clus::store
