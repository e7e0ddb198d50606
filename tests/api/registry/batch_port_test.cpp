// Ports that tell of the batches that have changed a key or what is below it.
#include <atomic>

#include "../../time_enough.hpp"
#include "../registry_fixture.hpp"

namespace clus::test {
namespace {


using BatchNotifyPort = Closing<HREGBATCHPORT>;
using Notification = Closing<HREGBATCHNOTIFICATION>;

// "set v=1", "was v=0" (VALUE_DELETED), "delete v=0", "create B", "remove B"
std::string line_of(const CLUSTER_BATCH_COMMAND& line) {
  const std::string name = narrow(line.wzName);
  const std::string data = line.lpData ? std::string(reinterpret_cast<const char*>(line.lpData), line.cbData) : std::string();
  EXPECT_EQ(line.lpData == nullptr, line.cbData == 0);
  switch (line.Command) {
    case CLUSREG_SET_VALUE: return "set " + name + "=" + data;
    case CLUSREG_VALUE_DELETED: return "was " + name + "=" + data;
    case CLUSREG_DELETE_VALUE: return "delete " + name + "=" + data;
    case CLUSREG_CREATE_KEY: return "create " + name;
    case CLUSREG_DELETE_KEY: return "remove " + name;
    default: return "command " + std::to_string(line.Command);
  }
}

class BatchPort : public RegistryTest {
 protected:
  BatchPort() : key_(created(root(), "A")) {}
  HKEY key() const { return key_.get(); }

  static BatchNotifyPort port_on(HKEY key) {
    HREGBATCHPORT port = nullptr;
    EXPECT_EQ(ClusterRegCreateBatchNotifyPort(key, &port), kOk);
    return BatchNotifyPort(port);
  }
  static Notification next(const BatchNotifyPort& port) {
    HREGBATCHNOTIFICATION notification = nullptr;
    SetLastError(kUntouched);
    EXPECT_EQ(ClusterRegGetBatchNotification(port.get(), &notification), kOk);
    EXPECT_EQ(GetLastError(), kUntouched);
    return Notification(notification);
  }
  static Names lines_of(const Notification& notification) {
    Names lines;
    CLUSTER_BATCH_COMMAND line = {};
    LONG error = kOk;
    while ((error = ClusterRegBatchReadCommand(notification.get(), &line)) == kOk) lines.push_back(line_of(line));
    EXPECT_EQ(error, LONG{ERROR_NO_MORE_ITEMS});
    return lines;
  }
  static Names told(const BatchNotifyPort& port) { return lines_of(next(port)); }

  struct Line {
    CLUSTER_REG_COMMAND command;
    std::string name, data;
  };
  static void run(HKEY key, const std::vector<Line>& lines) {
    Batch batch = batch_on(key);
    for (const Line& line : lines) ASSERT_EQ(test::add(batch, line.command, line.name, line.data, REG_BINARY), kOk);
    ASSERT_EQ(commit(std::move(batch)), kOk);
  }

  const Key key_;
};

TEST_F(BatchPort, tells_the_commands_of_each_batch_and_what_the_values_were) {
  set(key(), "v", "old");
  const BatchNotifyPort port = port_on(key());
  run(key(), {{CLUSREG_SET_VALUE, "v", "1"}, {CLUSREG_SET_VALUE, "w", "2"}, {CLUSREG_CREATE_KEY, "B", ""}, {CLUSREG_SET_VALUE, "x", ""}});
  run(key(), {{CLUSREG_DELETE_VALUE, "v", ""}, {CLUSREG_DELETE_VALUE, "none", ""}, {CLUSREG_DELETE_KEY, "B", ""}});
  EXPECT_EQ(told(port), (Names{"was v=old", "set v=1", "set w=2", "create B", "set x="}));
  EXPECT_EQ(told(port), (Names{"was v=1", "delete v=1", "delete none=", "remove B"}));
}

TEST_F(BatchPort, tells_the_types) {
  set(key(), "v", "12345678", REG_QWORD);
  const BatchNotifyPort port = port_on(key());
  Batch batch = batch_on(key());
  test::add(batch, CLUSREG_SET_VALUE, "v", "text", REG_SZ);
  ASSERT_EQ(commit(std::move(batch)), kOk);
  const Notification notification = next(port);
  CLUSTER_BATCH_COMMAND was = {}, is = {};
  ASSERT_EQ(ClusterRegBatchReadCommand(notification.get(), &was), kOk);
  ASSERT_EQ(ClusterRegBatchReadCommand(notification.get(), &is), kOk);
  EXPECT_EQ(was.dwOptions, DWORD{REG_QWORD});
  EXPECT_EQ(is.dwOptions, DWORD{REG_SZ});
  EXPECT_EQ(line_of(was), "was v=12345678") << "what the first pointed to is still there";
  EXPECT_EQ(line_of(is), "set v=text");
}

TEST_F(BatchPort, tells_nothing_that_was_no_batch_and_nothing_from_elsewhere) {
  const BatchNotifyPort port = port_on(key());
  set(key(), "v", "1");
  created(key(), "B");
  unset(key(), "v");
  run(created(root(), "AB").get(), {{CLUSREG_SET_VALUE, "v", "elsewhere"}});
  run(key(), {{CLUSREG_CONDITION_KEY_EXISTS, "", ""}});
  ASSERT_EQ(ClusterRegCloseBatch(batch_on(key()).release(), TRUE, nullptr), kOk);
  run(opened(key(), "B").get(), {{CLUSREG_SET_VALUE, "v", "below"}});
  EXPECT_EQ(told(port), (Names{"create B", "set v=below"}));
}

TEST_F(BatchPort, begins_with_its_creation) {
  run(key(), {{CLUSREG_SET_VALUE, "v", "1"}});
  const BatchNotifyPort port = port_on(key());
  run(key(), {{CLUSREG_SET_VALUE, "v", "2"}});
  EXPECT_EQ(told(port), (Names{"was v=1", "set v=2"}));
}

TEST_F(BatchPort, is_told_of_batches_through_any_key_and_handle) {
  const BatchNotifyPort at_root = port_on(root()), at_key = port_on(key());
  const Cluster other = open("C1");
  const Key other_root(GetClusterKey(other.get(), KEY_ALL_ACCESS));
  run(other_root.get(), {{CLUSREG_CREATE_KEY, "a\\B", ""}, {CLUSREG_SET_VALUE, "v", "1"}, {CLUSREG_CREATE_KEY, "Z", ""}});
  EXPECT_EQ(told(at_root), (Names{"create a\\B", "set v=1", "create Z"}));
  EXPECT_EQ(told(at_key), (Names{"create B", "set v=1"}));
}

TEST_F(BatchPort, keeps_batches_in_order_and_loses_none) {
  const BatchNotifyPort port = port_on(key());
  std::thread writer([&] {
    for (int i = 0; i < 300; ++i) run(key(), {{CLUSREG_SET_VALUE, "v", std::to_string(i)}});
  });
  for (int i = 0; i < 300; ++i) {
    const Names lines = told(port);
    ASSERT_FALSE(lines.empty());
    ASSERT_EQ(lines.back(), "set v=" + std::to_string(i));
    ASSERT_EQ(lines.front(), i == 0 ? lines.back() : "was v=" + std::to_string(i - 1));
  }
  writer.join();
}

TEST_F(BatchPort, of_several_threads_gives_each_batch_to_one) {
  const HREGBATCHPORT port = port_on(key()).release();     // which each thread has, and none owns
  std::atomic<int> met{0};
  std::vector<std::thread> threads;
  for (int t = 0; t < 3; ++t) {
    threads.emplace_back([&] {
      HREGBATCHNOTIFICATION notification = nullptr;
      while (ClusterRegGetBatchNotification(port, &notification) == kOk) {
        ++met;
        ClusterRegBatchCloseNotification(notification);
      }
    });
  }
  for (int i = 0; i < 50; ++i) run(key(), {{CLUSREG_SET_VALUE, "v", "1"}});
  EXPECT_TRUE(wait_until([&] { return met == 50; }));
  EXPECT_EQ(ClusterRegCloseBatchNotifyPort(port), kOk);
  for (auto& thread : threads) thread.join();
  EXPECT_EQ(met, 50);
}

TEST_F(BatchPort, that_is_closed_wakes_who_waits) {
  std::atomic<LONG> answer{-1};
  with_time_enough(std::chrono::milliseconds(50), [&](auto to_begin_waiting) {
    HREGBATCHPORT port = port_on(key()).release();
    answer = -1;
    std::thread waiting([&] {
      HREGBATCHNOTIFICATION notification = nullptr;
      answer = ClusterRegGetBatchNotification(port, &notification);
      EXPECT_EQ(notification, nullptr);
    });
    std::this_thread::sleep_for(to_begin_waiting);
    EXPECT_EQ(answer, -1) << "it waits";
    EXPECT_EQ(ClusterRegCloseBatchNotifyPort(port), kOk);
    waiting.join();
    EXPECT_EQ(ClusterRegCloseBatchNotifyPort(port), kInvalid);
    return answer != LONG{ERROR_INVALID_HANDLE};
  });
  EXPECT_EQ(answer, LONG{ERROR_NO_MORE_ITEMS});
}

TEST_F(BatchPort, ends_with_its_cluster) {
  const BatchNotifyPort port = port_on(key());
  std::atomic<LONG> answer{-1};
  std::thread waiting([&] {
    HREGBATCHNOTIFICATION notification = nullptr;
    answer = ClusterRegGetBatchNotification(port.get(), &notification);
  });
  ASSERT_EQ(destroy(cluster_), DWORD{ERROR_SUCCESS});
  waiting.join();
  EXPECT_EQ(answer, LONG{RPC_S_SERVER_UNAVAILABLE});
  HREGBATCHNOTIFICATION notification = nullptr;
  EXPECT_EQ(ClusterRegGetBatchNotification(port.get(), &notification), LONG{RPC_S_SERVER_UNAVAILABLE}) << "and stays so";
}

TEST_F(BatchPort, tells_when_its_key_goes_and_when_one_of_the_name_comes_again) {
  const BatchNotifyPort port = port_on(key());
  run(root(), {{CLUSREG_DELETE_KEY, "A", ""}});
  EXPECT_EQ(told(port), (Names{"remove "}));
  run(root(), {{CLUSREG_CREATE_KEY, "A", ""}, {CLUSREG_SET_VALUE, "v", "1"}});
  EXPECT_EQ(told(port), (Names{"create ", "set v=1"}));
}

TEST_F(BatchPort, tells_when_its_key_goes_with_one_above) {
  const Key below = created(key(), "B\\C");
  const BatchNotifyPort port = port_on(below.get());
  run(root(), {{CLUSREG_DELETE_KEY, "A", ""}});
  EXPECT_EQ(told(port), (Names{"remove "}));
  run(root(), {{CLUSREG_CREATE_KEY, "A\\B\\C", ""}, {CLUSREG_SET_VALUE, "v", "1"}});
  EXPECT_EQ(told(port), (Names{"create ", "set v=1"}));
}

TEST_F(BatchPort, outlives_the_handle_of_its_key) {
  const BatchNotifyPort port = port_on(key());
  const_cast<Key&>(key_).reset();
  run(root(), {{CLUSREG_CREATE_KEY, "A", ""}, {CLUSREG_SET_VALUE, "v", "1"}});
  EXPECT_EQ(told(port), (Names{"create ", "set v=1"}));
}

// So much of what has happened is kept: 64 MiB.
TEST_F(BatchPort, that_is_not_read_for_too_long_says_so_and_goes_on_from_there) {
  const BatchNotifyPort port = port_on(key());
  run(key(), {{CLUSREG_SET_VALUE, "first", "1"}});
  const std::string large(4 << 20, 'x');
  for (int i = 0; i < 12; ++i) ASSERT_EQ(set(key(), "v", large), DWORD{ERROR_SUCCESS});   // each counts twice: what was there, too
  HREGBATCHNOTIFICATION notification = nullptr;
  EXPECT_EQ(ClusterRegGetBatchNotification(port.get(), &notification), LONG{ERROR_NOTIFY_ENUM_DIR});
  EXPECT_EQ(notification, nullptr);
  run(key(), {{CLUSREG_SET_VALUE, "last", "1"}});
  EXPECT_EQ(told(port), (Names{"set last=1"}));
}

TEST_F(BatchPort, needs_the_right_to_be_told) {
  HREGBATCHPORT port = nullptr;
  EXPECT_EQ(ClusterRegCreateBatchNotifyPort(opened(root(), "A", KEY_QUERY_VALUE).get(), &port), LONG{ERROR_ACCESS_DENIED});
  EXPECT_EQ(ClusterRegCreateBatchNotifyPort(opened(root(), "A", KEY_NOTIFY).get(), &port), kOk);
  EXPECT_EQ(ClusterRegCloseBatchNotifyPort(port), kOk);
}

TEST_F(BatchPort, has_handles_of_its_own) {
  HREGBATCHPORT port = nullptr;
  HREGBATCHNOTIFICATION notification = nullptr;
  CLUSTER_BATCH_COMMAND line = {};
  EXPECT_EQ(ClusterRegCreateBatchNotifyPort(nullptr, &port), kNoParameter);
  EXPECT_EQ(ClusterRegCreateBatchNotifyPort(key(), nullptr), kNoParameter);
  EXPECT_EQ(ClusterRegCreateBatchNotifyPort(reinterpret_cast<HKEY>(cluster_.get()), &port), kInvalid);
  EXPECT_EQ(ClusterRegGetBatchNotification(nullptr, &notification), kInvalid);
  EXPECT_EQ(ClusterRegGetBatchNotification(reinterpret_cast<HREGBATCHPORT>(key()), &notification), kInvalid);
  EXPECT_EQ(ClusterRegCloseBatchNotifyPort(nullptr), kInvalid);
  EXPECT_EQ(ClusterRegBatchReadCommand(nullptr, &line), kInvalid);
  EXPECT_EQ(ClusterRegBatchCloseNotification(nullptr), kInvalid);

  const BatchNotifyPort open = port_on(key());
  EXPECT_EQ(ClusterRegGetBatchNotification(open.get(), nullptr), kNoParameter);
  EXPECT_EQ(ClusterRegBatchReadCommand(reinterpret_cast<HREGBATCHNOTIFICATION>(open.get()), &line), kInvalid);
  run(key(), {{CLUSREG_SET_VALUE, "v", "1"}});
  notification = next(open).release();
  EXPECT_EQ(ClusterRegBatchReadCommand(notification, nullptr), kNoParameter);
  EXPECT_EQ(ClusterRegCloseBatchNotifyPort(reinterpret_cast<HREGBATCHPORT>(notification)), kInvalid);
  EXPECT_EQ(ClusterRegBatchReadCommand(notification, &line), kOk);
  EXPECT_EQ(ClusterRegBatchReadCommand(notification, &line), LONG{ERROR_NO_MORE_ITEMS});
  EXPECT_EQ(ClusterRegBatchCloseNotification(notification), kOk);
  EXPECT_EQ(ClusterRegBatchReadCommand(notification, &line), kInvalid);
  EXPECT_EQ(ClusterRegBatchCloseNotification(notification), kInvalid);
}

TEST_F(BatchPort, leaves_its_notifications_when_it_is_closed) {
  BatchNotifyPort port = port_on(key());
  run(key(), {{CLUSREG_SET_VALUE, "v", "1"}});
  const Notification notification = next(port);
  port.reset();
  EXPECT_EQ(lines_of(notification), (Names{"set v=1"}));
}

}  // namespace
}  // namespace clus::test
