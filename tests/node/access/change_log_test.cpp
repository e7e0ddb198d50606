#include "node/access/change_log.hpp"

#include <gtest/gtest.h>

#include "../../files.hpp"
#include "store/open.hpp"

namespace clus::node {
namespace {

class ChangeLogTest : public testing::Test {
 protected:
  struct StandingClock final : Clock {
    Millis now() const override { return 86'400'007; }
  };

  std::string logged(const store::Txn& txn) const { return logged(txn, site_.store->txn(txn)); }
  std::string logged(const store::Txn& txn, const Result<store::TxnResult>& result) const {
    remove(file_);
    ChangeLog(file_, clock_).note(peer_, txn, result);
    return *read_file(file_);
  }
  static std::string changes_in(const std::string& line) { return line.substr(line.find(": ") + 2); }

  const test::Folder folder_;
  const Path file_ = folder_ / "changes.log";
  const StandingClock clock_{};
  const store::Opened site_ = store::open_memory();
  net::Peer peer_{.user = 1000, .process = 42, .program = "agent"};
};

TEST_F(ChangeLogTest, names_the_caller_and_the_keys_but_no_value) {
  EXPECT_EQ(logged({.then = {store::Put{"c/1/reg/KEY", "secret"}, store::Put{"c/1/seq", "x"}}}),
            "1970-01-02 00:00:00.007 revision 2 user 1000 process 42 \"agent\": put \"c/1/reg/KEY\"\n");
  peer_ = {.origin = "10.0.0.9:5", .certificate = {"backup", "clusapi site 1, programs", "A1"}};
  EXPECT_EQ(logged({.then = {store::Delete{"c/1/", "c/10"}}}),
            "1970-01-02 00:00:00.007 revision 3 certificate \"backup\" A1 at 10.0.0.9:5: delete \"c/1/\"*\n");
}

TEST_F(ChangeLogTest, tells_only_what_has_happened_or_may_have) {
  const store::Guard fails{.key = "a", .number = 9};
  EXPECT_EQ(logged({.guards = {fails}, .then = {store::Put{"a", ""}}}), "");
  EXPECT_EQ(logged({.then = {store::Delete{"missing"}}}), "");
  EXPECT_EQ(changes_in(logged({{fails}, {store::Put{"a", ""}}, {store::Put{"seq", ""}}})), "put \"seq\"\n");
  EXPECT_EQ(logged({.then = {store::Put{"a", ""}}}, Error::Unavailable), "");
  EXPECT_NE(logged({.then = {store::Put{"a", ""}}}, Error::OutcomeUnknown).find(" perhaps user"), std::string::npos);
}

TEST_F(ChangeLogTest, keeps_the_text_of_callers_within_its_quotes) {
  peer_.program = "\"\n";
  const std::string line = logged({.then = {store::Put{"a\", put \"b\n\x1B\xFF", ""}}});
  EXPECT_EQ(line.substr(line.find('"')), R"("\x22\n": put "a\x22, put \x22b\n\x1B\xFF")"
                                         "\n");
}

TEST_F(ChangeLogTest, has_a_short_line_for_a_large_change) {
  store::Txn txn;
  for (int i = 0; i < 100; ++i) txn.then.emplace_back(store::Put{std::to_string(i) + std::string(5'000, 'k'), ""});
  const std::string line = logged(txn);
  EXPECT_LT(line.size(), 1'500u);
  EXPECT_TRUE(line.ends_with("k\"... and 95 more\n")) << line;
}

TEST_F(ChangeLogTest, drops_its_oldest_lines) {
  constexpr std::size_t kMost = 4'096;
  {
    ChangeLog changes(file_, clock_, kMost);
    for (int i = 0; i < 500; ++i) changes.note_refusal(peer_, {.then = {store::Put{std::to_string(i), ""}}});
  }
  EXPECT_LE(file_size(file_), kMost);
  EXPECT_LE(file_size(folder_ / "changes.log.1"), kMost);
  EXPECT_TRUE(read_file(file_)->ends_with("put \"499\"\n"));
}

}  // namespace
}  // namespace clus::node
