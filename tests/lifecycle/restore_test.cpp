// The state folder is swapped for a backup, or deleted, under a program that has ports and keys open.
#include <gtest/gtest.h>
#include <poll.h>

#include <chrono>
#include <functional>
#include <future>
#include <thread>

#include "../files.hpp"
#include "linked_api.hpp"
#include "measure.h"

namespace clus::lifecycle {
namespace {

namespace fs = std::filesystem;

constexpr DWORD kPatience_ms = 60'000;
constexpr DWORD kSuccess = ERROR_SUCCESS;

bool happens_soon(const std::function<bool()>& has_happened) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(kPatience_ms);
  while (!has_happened()) {
    if (std::chrono::steady_clock::now() > end) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return true;
}

// The backup and the state have a common origin and one change each, so their revisions are the same.
class Restore : public testing::Test {
 protected:
  Restore() {
    set_variable("CLUSAPI_STATE_DIR", state_.c_str());
    CloseCluster(create(kApi, "k", {"n1", "n2", "n3"}));
    open_key(state_);
    close_key();
    fs::copy(state_, backup_, fs::copy_options::recursive);
    open_key(backup_);
    EXPECT_EQ(set("OfBackup"), kSuccess);
    close_key();
    open_key(state_);
    EXPECT_EQ(set("OfOld"), kSuccess);
  }
  ~Restore() override { close_key(); }

  void open_key(const fs::path& folder) {
    set_variable("CLUSAPI_STATE_DIR", folder.c_str());
    cluster_ = open(kApi, "k");
    HKEY root = GetClusterKey(cluster_, KEY_ALL_ACCESS);
    EXPECT_EQ(ClusterRegCreateKey(root, u"App", 0, KEY_ALL_ACCESS, nullptr, &key_, nullptr), ERROR_SUCCESS);
    ClusterRegCloseKey(root);
  }
  void close_key() const {
    ClusterRegCloseKey(key_);
    CloseCluster(cluster_);
  }
  void restore() const {
    fs::rename(state_, folder_ / "old");
    fs::rename(backup_, state_);
  }
  // The thread of a port can create a file again while the folder is emptied.
  bool delete_state() const {
    return happens_soon([this] {
      std::error_code error;
      fs::remove_all(state_, error);
      return !fs::exists(state_);
    });
  }

  DWORD set(const std::string& name) const {
    const BYTE data = 1;
    return ClusterRegSetValue(key_, wide(name).c_str(), REG_BINARY, &data, 1);
  }
  LONG query(const std::string& name) const {
    DWORD cb = 0;
    return ClusterRegQueryValue(key_, wide(name).c_str(), nullptr, nullptr, &cb);
  }
  void add_subkey(const std::string& name) const {
    HKEY subkey = nullptr;
    EXPECT_EQ(ClusterRegCreateKey(key_, wide(name).c_str(), 0, KEY_READ, nullptr, &subkey, nullptr), ERROR_SUCCESS);
    ClusterRegCloseKey(subkey);
  }
  void pause(const std::string& name) const {
    HNODE node = OpenClusterNode(cluster_, wide(name).c_str());
    EXPECT_EQ(PauseClusterNode(node), kSuccess);
    CloseClusterNode(node);
  }

  HCHANGE open_port() const {
    return CreateClusterNotifyPort(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster_, CLUSTER_CHANGE_NODE_STATE, 1);
  }
  // Returns the filter of the next event, or 0.
  static DWORD next_event(HCHANGE port, DWORD timeout_ms = kPatience_ms) {
    DWORD_PTR key = 0;
    DWORD filter = 0, cch = 64;
    WCHAR name[64];
    return GetClusterNotify(port, &key, &filter, name, &cch, timeout_ms) == kSuccess ? filter : 0;
  }

  test::Folder folder_;
  const fs::path state_ = folder_ / "state", backup_ = folder_ / "backup";
  HCLUSTER cluster_ = nullptr;
  HKEY key_ = nullptr;
};

TEST_F(Restore, port_reports_the_loss_and_then_the_events_of_a_shorter_history) {
  for (int i = 0; i < 10; ++i) set("More" + std::to_string(i));
  HCHANGE port = open_port();
  restore();
  EXPECT_EQ(next_event(port), DWORD{CLUSTER_CHANGE_CLUSTER_RECONNECT});
  pause("n2");
  EXPECT_EQ(next_event(port), DWORD{CLUSTER_CHANGE_NODE_STATE});
  CloseClusterNotifyPort(port);
}

TEST_F(Restore, port_reports_the_loss_if_the_new_history_is_longer_and_a_new_port_does_not) {
  HCHANGE old_port = open_port();
  restore();
  HCHANGE new_port = open_port();
  pause("n2");
  EXPECT_EQ(next_event(new_port), DWORD{CLUSTER_CHANGE_NODE_STATE});
  EXPECT_EQ(next_event(old_port), DWORD{CLUSTER_CHANGE_CLUSTER_RECONNECT});
  pause("n3");
  for (HCHANGE port : {old_port, new_port}) {
    EXPECT_EQ(next_event(port), DWORD{CLUSTER_CHANGE_NODE_STATE});
    EXPECT_EQ(next_event(port, 0), 0U);
    CloseClusterNotifyPort(port);
  }
}

TEST_F(Restore, batch_port_reports_the_loss) {
  HREGBATCHPORT port = nullptr;
  ASSERT_EQ(ClusterRegCreateBatchNotifyPort(key_, &port), ERROR_SUCCESS);
  restore();
  EXPECT_EQ(set("Later"), kSuccess);
  HREGBATCHNOTIFICATION notification = nullptr;
  auto result = std::async(std::launch::async, [&] { return ClusterRegGetBatchNotification(port, &notification); });
  result.wait_for(std::chrono::milliseconds(kPatience_ms));
  ClusterRegCloseBatchNotifyPort(port);  // ends a call that still waits
  EXPECT_EQ(result.get(), ERROR_NOTIFY_ENUM_DIR);
}

TEST_F(Restore, write_keeps_the_restored_values) {
  restore();
  EXPECT_EQ(set("Later"), kSuccess);
  EXPECT_EQ(query("Later"), ERROR_SUCCESS);
  EXPECT_EQ(query("OfBackup"), ERROR_SUCCESS);
  EXPECT_EQ(query("OfOld"), ERROR_FILE_NOT_FOUND);
}

TEST_F(Restore, change_that_the_old_state_would_refuse_is_decided_on_the_new_one) {
  ASSERT_EQ(ClusterRegDeleteValue(key_, u"OfBackup"), DWORD{ERROR_FILE_NOT_FOUND});
  restore();
  EXPECT_EQ(ClusterRegDeleteValue(key_, u"OfBackup"), kSuccess);
}

TEST_F(Restore, open_key_lists_the_restored_subkeys) {
  const auto first_subkey = [this] {
    WCHAR name[64];
    DWORD cch = 64;
    return ClusterRegEnumKey(key_, 0, name, &cch, nullptr);
  };
  add_subkey("OfOld");
  ASSERT_EQ(first_subkey(), ERROR_SUCCESS);
  restore();
  EXPECT_TRUE(happens_soon([&] { return query("OfBackup") == ERROR_SUCCESS; }));
  EXPECT_EQ(first_subkey(), ERROR_NO_MORE_ITEMS);
}

TEST_F(Restore, cached_reads_fail_after_a_deletion) {
  ASSERT_EQ(query("OfOld"), ERROR_SUCCESS);
  ASSERT_TRUE(delete_state());
  EXPECT_TRUE(happens_soon([&] { return query("OfOld") == RPC_S_SERVER_UNAVAILABLE; }));
  EXPECT_EQ(open(kApi, "k"), nullptr);
}

TEST_F(Restore, event_handle_of_a_port_is_signalled_after_a_deletion) {
  NOTIFY_FILTER_AND_TYPE filter{CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_STATE_V2};
  HCHANGE port = CreateClusterNotifyPortV2(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster_, &filter, 1, 1);
  HANDLE event = nullptr;
  ASSERT_EQ(GetNotifyEventHandle(port, &event), kSuccess);
  ASSERT_TRUE(delete_state());
  pollfd waited{static_cast<int>(reinterpret_cast<std::intptr_t>(event)), POLLIN, 0};
  EXPECT_EQ(::poll(&waited, 1, kPatience_ms), 1);
  CloseClusterNotifyPort(port);
}

}  // namespace
}  // namespace clus::lifecycle
