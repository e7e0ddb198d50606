// Several processes that live and work on one state folder at the same time.
#include <gtest/gtest.h>
#include <sqlite3.h>

#include <chrono>
#include <filesystem>
#include <memory>
#include <sstream>

#include "../files.hpp"
#include "guest.hpp"
#include "linked_api.hpp"
#include "measure.h"

namespace clus::lifecycle {
namespace {

#if defined(_WIN32)
constexpr int kRounds = 20;
constexpr int kChanges = 300;
#else
constexpr int kRounds = 50;
constexpr int kChanges = 1'000;
#endif

class Processes : public testing::TestWithParam<Kind> {
 protected:
  void SetUp() override {
    if (GetParam() == Kind::Foreign && !test::has_foreign(kGuestVariable)) GTEST_SKIP() << "not applicable: it needs the Windows build: see the stage mixed.";
    state_ = test::utf8(folder_ / "state");
    set_variable("CLUSAPI_STATE_DIR", state_.c_str());
  }

  std::string log() const {
    return (std::ostringstream() << std::ifstream(folder_ / "state" / "cluster.log").rdbuf()).str();
  }

  // Wine's server closes the files of a dead process, and with them its lock, some moments after the process is gone.
  testing::AssertionResult open_until_log_says(const char* text) const {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    do {
      const HCLUSTER cluster = open(kApi, "k");
      if (!cluster) return testing::AssertionFailure() << "error " << kApi.GetLastError();
      kApi.CloseCluster(cluster);
      if (log().find(text) != std::string::npos) return testing::AssertionSuccess();
    } while (std::chrono::steady_clock::now() < deadline);
    return testing::AssertionFailure() << "the log does not say '" << text << "':\n" << log();
  }

  test::Folder folder_;
  std::string state_;
};
INSTANTIATE_TEST_SUITE_P(guests, Processes, testing::Values(Kind::Native, Kind::Foreign),
                         [](const auto& row) { return row.param == Kind::Native ? "native" : "foreign"; });

TEST_P(Processes, four_work_at_once_and_none_loses_anything) {
  std::vector<std::unique_ptr<Guest>> guests;
  for (int i = 0; i < 4; ++i) guests.push_back(std::make_unique<Guest>(state_, i % 2 == 0 ? GetParam() : Kind::Native));
  for (std::size_t i = 0; i < guests.size(); ++i)
    guests[i]->tell("rounds " + std::to_string(kRounds) + " c" + std::to_string(i));
  for (auto& guest : guests) EXPECT_EQ(guest->line(), "ok");
  EXPECT_FALSE(open(kApi, ""));
  EXPECT_EQ(kApi.GetLastError(), DWORD{EPT_S_NOT_REGISTERED}) << "no cluster is left";
  guests.clear();
  EXPECT_TRUE(std::filesystem::is_empty(folder_ / "state" / "owners"));
}

// In the database, by somebody else.
void exec(const std::filesystem::path& database, const char* sql) {
  sqlite3* handle = nullptr;
  ASSERT_EQ(sqlite3_open(test::utf8(database).c_str(), &handle), SQLITE_OK);
  EXPECT_EQ(sqlite3_exec(handle, sql, nullptr, nullptr, nullptr), SQLITE_OK) << sqlite3_errmsg(handle);
  sqlite3_close(handle);
}

TEST_P(Processes, open_a_cluster_also_when_what_a_dead_one_has_left_cannot_be_ended) {
  kApi.CloseCluster(create(kApi, "k", {"n1"}));
  {
    Guest victim(state_, GetParam());
    ASSERT_EQ(victim.ask("die 8"), "ok");
    EXPECT_EQ(victim.ask("create other n2 n3"), "") << "it lives";
    victim.wait();
  }
  const auto database = folder_ / "state" / "cluster.db";
  exec(database, "CREATE TRIGGER nothing_goes BEFORE DELETE ON kv BEGIN SELECT RAISE(ABORT, 'no'); END");
  EXPECT_TRUE(open_until_log_says("could not be cleaned up"));
  EXPECT_EQ(log().find("has been ended"), std::string::npos) << log();

  exec(database, "DROP TRIGGER nothing_goes");
  EXPECT_TRUE(open_until_log_says("has been ended"));
  EXPECT_EQ(host_state(kApi, "n2"), ClusterStateNotConfigured);
}

TEST_P(Processes, see_what_another_has_been_told_is_done) {
  const HCLUSTER cluster = create(kApi, "k", {"n1", "n2", "n3"});
  ASSERT_TRUE(cluster) << kApi.GetLastError();
  const HNODE node = kApi.OpenClusterNode(cluster, wide("n2").c_str());
  ASSERT_TRUE(node);
  Guest other(state_, GetParam());
  ASSERT_EQ(other.ask("watch k n2"), "ok");
  for (int i = 0; i < kChanges && !HasFailure(); ++i) {
    SCOPED_TRACE(i);
    ASSERT_EQ(other.ask("pause"), "ok");
    EXPECT_EQ(kApi.GetClusterNodeState(node), ClusterNodePaused);
    ASSERT_EQ(kApi.ResumeClusterNode(node), DWORD{ERROR_SUCCESS});
    EXPECT_EQ(other.ask("state"), std::to_string(ClusterNodeUp));
  }
  kApi.CloseClusterNode(node);
  kApi.CloseCluster(cluster);
}

// A key of the registry of cluster k, in this process.
struct Key {
  Key() : cluster(create(kApi, "k", {"n1"})), root(GetClusterKey(cluster, KEY_ALL_ACCESS)) {
    EXPECT_EQ(ClusterRegCreateKey(root, wide("A").c_str(), 0, KEY_ALL_ACCESS, nullptr, &handle, nullptr), ERROR_SUCCESS);
  }
  Key(const Key&) = delete;
  Key& operator=(const Key&) = delete;
  ~Key() {
    ClusterRegCloseKey(handle);
    ClusterRegCloseKey(root);
    kApi.CloseCluster(cluster);
  }
  std::string get(const char* name) const {
    char text[64];
    DWORD size = sizeof text;
    const LONG error = ClusterRegQueryValue(handle, wide(name).c_str(), nullptr, reinterpret_cast<LPBYTE>(text), &size);
    return error == ERROR_SUCCESS ? std::string(text, size) : "error " + std::to_string(error);
  }
  DWORD set(const char* name, const std::string& text) const {
    return ClusterRegSetValue(handle, wide(name).c_str(), REG_BINARY, reinterpret_cast<const BYTE*>(text.data()), static_cast<DWORD>(text.size()));
  }

  const HCLUSTER cluster;
  const HKEY root;
  HKEY handle = nullptr;
};

TEST_P(Processes, see_each_others_values_at_once) {
  const Key key;
  Guest other(state_, GetParam());
  ASSERT_EQ(other.ask("key k A"), "ok");
  for (int i = 0; i < kChanges && !HasFailure(); ++i) {
    SCOPED_TRACE(i);
    const std::string text = std::to_string(i);
    ASSERT_EQ(other.ask("set theirs " + text), "ok");
    EXPECT_EQ(key.get("theirs"), text);
    ASSERT_EQ(key.set("ours", text), DWORD{ERROR_SUCCESS});
    EXPECT_EQ(other.ask("get ours"), text);
  }
}

TEST_P(Processes, are_told_of_each_others_batches_in_order) {
  const Key key;
  HREGBATCHPORT port = nullptr;
  ASSERT_EQ(ClusterRegCreateBatchNotifyPort(key.handle, &port), ERROR_SUCCESS);
  Guest other(state_, GetParam());
  ASSERT_EQ(other.ask("key k A"), "ok");
  other.tell("batch v " + std::to_string(kChanges));
  for (int i = 1; i <= kChanges && !HasFailure(); ++i) {
    HREGBATCHNOTIFICATION notification = nullptr;
    CLUSTER_BATCH_COMMAND command = {};
    ASSERT_EQ(ClusterRegGetBatchNotification(port, &notification), ERROR_SUCCESS);
    std::string last;
    while (ClusterRegBatchReadCommand(notification, &command) == ERROR_SUCCESS)
      last.assign(reinterpret_cast<const char*>(command.lpData), command.cbData);
    EXPECT_EQ(last, std::to_string(i));
    EXPECT_EQ(ClusterRegBatchCloseNotification(notification), ERROR_SUCCESS);
  }
  EXPECT_EQ(other.line(), "ok");
  EXPECT_EQ(ClusterRegCloseBatchNotifyPort(port), ERROR_SUCCESS);
}

}  // namespace
}  // namespace clus::lifecycle
