// What SQLite writes to its log, and when the file has it.
#include "store/sqlite/wal_file.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "../files.hpp"
#include "store/sqlite/database.hpp"

namespace clus::store {
namespace {

constexpr int kHead = 24, kPage = 4096;  // bytes of a frame
constexpr char kInner = 0, kLast = 1;    // what fills the head of a frame of a commit

class WalFileTest : public testing::Test {
 protected:
  WalFileTest() {
    const int flags = SQLITE_OPEN_WAL | SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE;
    EXPECT_EQ(open_wal_file(vfs_, path_.c_str(), file_, flags, nullptr), SQLITE_OK);
  }
  ~WalFileTest() override { EXPECT_EQ(file_->pMethods->xClose(file_), SQLITE_OK); }

  int write(char with, int size, sqlite3_int64 at) {
    return file_->pMethods->xWrite(file_, std::string(static_cast<std::size_t>(size), with).data(), size, at);
  }
  void tell(int code) { ASSERT_EQ(file_->pMethods->xFileControl(file_, code, nullptr), SQLITE_OK); }
  void add_frame(char head) {
    const auto at = static_cast<sqlite3_int64>(written_.size());
    const auto page = static_cast<char>('a' + at % 23);
    ASSERT_EQ(write(head, kHead, at), SQLITE_OK);
    ASSERT_EQ(write(page, kPage, at + kHead), SQLITE_OK);
    written_ += std::string(kHead, head) + std::string(kPage, page);
  }
  std::string content() const {
    std::ifstream file(path_, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
  }

  std::string written_;
  const SqliteLibrary library_;
  const clus::test::Folder folder_;
  const std::string path_ = clus::test::utf8(folder_ / "a.log");
  sqlite3_vfs* const vfs_ = sqlite3_vfs_find("unix");
  std::vector<std::max_align_t> object_ =
      std::vector<std::max_align_t>(static_cast<std::size_t>(wal_file_size(*vfs_)) / sizeof(std::max_align_t) + 1);
  sqlite3_file* const file_ = reinterpret_cast<sqlite3_file*>(object_.data());
};

TEST_F(WalFileTest, has_the_frames_of_a_commit_with_the_last_one) {
  tell(kWalCommitBegins);
  add_frame(kInner);
  add_frame(kInner);
  EXPECT_EQ(content(), "");
  add_frame(kLast);
  EXPECT_EQ(content(), written_);
}

TEST_F(WalFileTest, has_all_of_a_commit_of_any_length) {
  for (const int frames : {1, 30, 31, 32, 100}) {
    tell(kWalCommitBegins);
    for (int i = 1; i <= frames; ++i) add_frame(i == frames ? kLast : kInner);
    EXPECT_TRUE(content() == written_) << frames;
    tell(kWalCommitEnds);
  }
}

// SQLite writes it when its cache is full, and may roll back afterwards.
TEST_F(WalFileTest, has_a_frame_outside_a_commit_at_once) {
  add_frame(kInner);
  EXPECT_EQ(content(), written_);
}

TEST_F(WalFileTest, never_gets_what_a_failed_commit_has_left) {
  tell(kWalCommitBegins);
  add_frame(kInner);
  tell(kWalCommitEnds);
  ASSERT_EQ(file_->pMethods->xSync(file_, SQLITE_SYNC_NORMAL), SQLITE_OK);
  EXPECT_EQ(content(), "");
}

TEST_F(WalFileTest, keeps_the_order_when_a_page_is_written_again) {
  tell(kWalCommitBegins);
  add_frame(kInner);
  ASSERT_EQ(write('!', kPage, kHead), SQLITE_OK);
  add_frame(kLast);
  EXPECT_EQ(content(), written_.replace(kHead, kPage, kPage, '!'));
}

TEST_F(WalFileTest, has_a_head_before_anything_else_is_done) {
  tell(kWalCommitBegins);
  ASSERT_EQ(write('h', kHead, 0), SQLITE_OK);
  sqlite3_int64 size = 0;
  ASSERT_EQ(file_->pMethods->xFileSize(file_, &size), SQLITE_OK);
  EXPECT_EQ(size, kHead);
  ASSERT_EQ(write('i', kHead, kHead), SQLITE_OK);
  ASSERT_EQ(write('j', kHead, 0), SQLITE_OK);
  ASSERT_EQ(file_->pMethods->xSync(file_, SQLITE_SYNC_NORMAL), SQLITE_OK);
  EXPECT_EQ(content(), std::string(kHead, 'j') + std::string(kHead, 'i'));
}

// As SQLite does for a page that it has written twice in one transaction.
TEST_F(WalFileTest, has_a_corrected_head_at_once) {
  tell(kWalCommitBegins);
  ASSERT_EQ(write('h', kHead, 0), SQLITE_OK);
  ASSERT_EQ(write('p', kPage, kHead), SQLITE_OK);
  std::string frame(kHead + kPage, '\0');
  ASSERT_EQ(file_->pMethods->xRead(file_, frame.data(), kHead + kPage, 0), SQLITE_OK);
  ASSERT_EQ(write('c', kHead, 0), SQLITE_OK);
  EXPECT_EQ(content(), std::string(kHead, 'c') + std::string(kPage, 'p'));
}

}  // namespace
}  // namespace clus::store
