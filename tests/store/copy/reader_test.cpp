// What a reader of the copy meets: large values, other threads that wait, and a lack of descriptors.
#include <thread>
#include <vector>

#include "../../few_descriptors.hpp"
#include "../stores.hpp"
#include "store/copy/vfs.hpp"
#include "store/sqlite/tables.hpp"

namespace clus::store::test {
namespace {

class CopyReaders : public testing::Test {
 protected:
  Store& origin() const { return *origin_.store; }
  std::string database() const { return state_in(folder_) + "/cluster.db"; }
  std::unique_ptr<Store> open() const { return make_copy_store(state_in(folder_), to(origin())); }

  bool is_indexed() const {
    Database file(database(), Database::Missing::Fail, CopyVfs::reader(), 0);
    return file.number("SELECT count(*) FROM sqlite_master WHERE type = 'index'") == 1;
  }

  const CopyVfs vfs_;
  const Folder folder_;
  const Opened origin_ = open_memory();
  const Bytes large_ = Bytes(kLargeValue, 'l');
};

TEST_F(CopyReaders, go_on_when_the_first_large_value_brings_an_index) {
  const auto replica = follow(origin(), state_in(folder_));
  const auto store = open();
  put(*store, "small", "value");
  EXPECT_EQ(keys_of(read(*store, everything())), "small");
  EXPECT_FALSE(is_indexed());
  put(*store, "large", large_);
  EXPECT_TRUE(is_indexed());
  EXPECT_EQ(keys_of(read(*store, everything())), "large small");
}

TEST_F(CopyReaders, find_an_index_in_a_copy_that_was_fetched_with_a_large_value) {
  for (const char* const key : {"a", "z"}) put(origin(), key, "value");
  put(origin(), "large", large_);
  const auto replica = follow(origin(), state_in(folder_));
  EXPECT_TRUE(is_indexed());
  EXPECT_EQ(keys_of(read(*open(), everything())), "a large z");
}

TEST_F(CopyReaders, that_wait_together_are_each_cancelled_or_told_of_a_change) {
  const auto replica = follow(origin(), state_in(folder_));
  const auto store = open();
  std::vector<std::unique_ptr<Watch>> watches;
  std::vector<std::thread> threads;
  for (int i = 0; i < 8; ++i) {
    Watch& watch = *watches.emplace_back(*store->watch("key", "", 0));
    const Error expected = i % 2 == 0 ? Error::Aborted : Error::None;
    threads.emplace_back([&watch, expected] { EXPECT_EQ(watch.next(kLongEnough_ms).error(), expected); });
  }
  for (std::size_t i = 0; i < watches.size(); i += 2) {
    watches[i]->cancel();
    threads[i].join();
  }
  put(*store, "key", "value");
  for (std::size_t i = 1; i < threads.size(); i += 2) threads[i].join();
}

TEST_F(CopyReaders, are_told_of_a_lack_of_descriptors_whichever_file_is_the_one_too_many) {
  const auto replica = follow(origin(), state_in(folder_));
  for (int left = 0;; ++left) {
    ASSERT_LT(left, 20);
    cause::forget();
    const Error error = [&] {
      const clus::test::FewDescriptors few(left);
      return contain([&] { return open()->range(everything()); }).error();
    }();
    if (error == Error::None) break;
    EXPECT_EQ(error, Error::NotEnoughMemory) << left << " left: " << cause::kept_for(error);
    EXPECT_TRUE(cause::kept_for(error).starts_with("This program has too many open files")) << left << " left";
  }
}

}  // namespace
}  // namespace clus::store::test
