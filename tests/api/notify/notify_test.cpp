// Notification ports of the first kind: creating them, registering, and what they tell.
#include <atomic>
#include <thread>

#include "../guard_page.hpp"
#include "../notify_fixture.hpp"

#if !defined(_WIN32)
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

namespace clus::test {
namespace {

const auto kHandleClose = static_cast<DWORD>(CLUSTER_CHANGE_HANDLE_CLOSE);
const auto kAll = static_cast<DWORD>(CLUSTER_CHANGE_ALL);

using Creating = NotifyTest;

TEST_F(Creating, a_port_on_a_cluster_leaves_the_last_error_alone) {
  const Cluster cluster = make();
  const Port port = port_on(cluster);
  ASSERT_NE(port, nullptr);
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Creating, a_port_needs_no_more_than_reading) {
  const Cluster owner = make();
  const Cluster cluster(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, nullptr));
  const Port port = port_on(cluster);
  ASSERT_NE(port, nullptr) << GetLastError();
  EXPECT_EQ(PauseClusterNode(open_node(owner, "C1N2").get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
}

TEST_F(Creating, a_port_with_handles_that_are_none_is_refused) {
  const Cluster cluster = make();
  const Node node = open_node(cluster, "C1N1");
  const auto not_a_cluster = reinterpret_cast<HCLUSTER>(node.get());
  const auto not_a_port = reinterpret_cast<HCHANGE>(cluster.get());
  expect_refused(CreateClusterNotifyPort(kNoPort, nullptr, kAll, 1), kInvalidHandle);
  expect_refused(CreateClusterNotifyPort(kNoPort, not_a_cluster, kAll, 1), kInvalidHandle);
  expect_refused(CreateClusterNotifyPort(nullptr, cluster.get(), kAll, 1), kInvalidHandle);
  expect_refused(CreateClusterNotifyPort(not_a_port, cluster.get(), kAll, 1), kInvalidHandle);
  Port port = port_on(cluster);
  const HCHANGE closed = port.get();
  port.reset();
  expect_refused(CreateClusterNotifyPort(closed, cluster.get(), kAll, 1), kInvalidHandle);
  Cluster gone = open("C1");
  const HCLUSTER closed_cluster = gone.get();
  gone.reset();
  expect_refused(CreateClusterNotifyPort(kNoPort, closed_cluster, kAll, 1), kInvalidHandle);
}

TEST_F(Creating, further_filters_for_a_port_keeps_its_handle) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, CLUSTER_CHANGE_CLUSTER_PROPERTY, 1);
  SetLastError(kUntouched);
  EXPECT_EQ(CreateClusterNotifyPort(port.get(), cluster.get(), CLUSTER_CHANGE_NODE_STATE, 2), port.get());
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_EQ(PauseClusterNode(open_node(cluster, "C1N2").get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 2, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Creating, further_filters_need_a_cluster) {
  const Cluster cluster = make();
  const Port port = port_on(cluster);
  expect_refused(CreateClusterNotifyPort(port.get(), kNoCluster, kAll, 1), kInvalidParameter);
}

TEST_F(Creating, further_filters_may_come_from_another_handle_on_the_same_cluster) {
  const Cluster cluster = make(), again = open("C1");
  const Port port = port_on(cluster);
  EXPECT_EQ(CreateClusterNotifyPort(port.get(), again.get(), kAll, 2), port.get());
}

TEST_F(Creating, further_filters_of_another_cluster_are_refused) {
  const Cluster cluster = make(), other = make("C2");
  const Port port = port_on(cluster);
  expect_refused(CreateClusterNotifyPort(port.get(), other.get(), kAll, 1), kInvalidParameter);
  EXPECT_EQ(RegisterClusterNotify(port.get(), kAll, other.get(), 1), kInvalidParameter);
}

TEST_F(Creating, the_same_filter_again_tells_nothing_twice) {
  const Cluster cluster = make();
  const Port port = port_on(cluster);
  EXPECT_EQ(CreateClusterNotifyPort(port.get(), cluster.get(), kAll, 1), port.get());
  EXPECT_EQ(PauseClusterNode(open_node(cluster, "C1N2").get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Creating, a_port_without_a_cluster_waits_for_its_first) {
  const Cluster cluster = make(), other = make("C2");
  SetLastError(kUntouched);
  const Port port(CreateClusterNotifyPort(kNoPort, kNoCluster, kAll, 1));
  ASSERT_NE(port, nullptr);
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_EQ(next(port, 1), kNothing);
  const Node node = open_node(cluster, "C1N2");
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE, node.get(), 5), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(RegisterClusterNotify(port.get(), kAll, other.get(), 1), kInvalidParameter) << "it has one now";
  EXPECT_EQ(PauseClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 5, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
}

TEST_F(Creating, a_port_without_a_filter_has_its_cluster_all_the_same) {
  const Cluster cluster = make(), other = make("C2");
  const Port port = port_on(cluster, 0);
  ASSERT_NE(port, nullptr);
  EXPECT_EQ(RegisterClusterNotify(port.get(), kAll, other.get(), 1), kInvalidParameter);
  EXPECT_EQ(PauseClusterNode(open_node(cluster, "C1N2").get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Creating, a_port_on_a_cluster_that_is_destroyed_is_refused) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, CLUSTER_CHANGE_NODE_STATE);
  const Node node = open_node(cluster, "C1N1");
  ASSERT_EQ(destroy(cluster), DWORD{ERROR_SUCCESS});
  expect_refused(CreateClusterNotifyPort(kNoPort, cluster.get(), kAll, 1), RPC_S_SERVER_UNAVAILABLE);
  expect_refused(CreateClusterNotifyPort(port.get(), cluster.get(), kAll, 1), RPC_S_SERVER_UNAVAILABLE);
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE, node.get(), 1), DWORD{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(next(port), Told{RPC_S_SERVER_UNAVAILABLE}) << "which was not asked to be told of it";
}

TEST_F(Creating, a_port_keeps_the_state_open_when_the_cluster_handle_is_closed) {
  Cluster cluster = make();
  const Port port = port_on(cluster, CLUSTER_CHANGE_NODE_STATE);
  cluster.reset();
  EXPECT_EQ(PauseClusterNode(open_node(open("C1"), "C1N2").get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
}

// ---- registering ----------------------------------------------------------------------------------------------------

using Registering = NotifyTest;

TEST_F(Registering, takes_the_flags_of_the_type_of_the_object) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  const Node node = open_node(cluster, "C1N1");
  const auto group = open_group(cluster, "Cluster Group");
  const auto resource = open_resource(cluster, "Cluster Name");
  const Closing<HNETWORK> network(OpenClusterNetwork(cluster.get(), wide("Cluster Network 1").c_str()));
  const Closing<HNETINTERFACE> net_interface(OpenClusterNetInterface(cluster.get(), wide("C1N1 - Ethernet").c_str()));
  const Key key = root_of(cluster);
  struct Row { HANDLE handle; DWORD own, foreign; };
  const Row rows[] = {
      {node.get(), CLUSTER_CHANGE_NODE_STATE | CLUSTER_CHANGE_NODE_DELETED | CLUSTER_CHANGE_NODE_PROPERTY,
       CLUSTER_CHANGE_GROUP_STATE},
      {group.get(), CLUSTER_CHANGE_GROUP_STATE | CLUSTER_CHANGE_GROUP_DELETED | CLUSTER_CHANGE_GROUP_PROPERTY,
       CLUSTER_CHANGE_NODE_STATE},
      {resource.get(), CLUSTER_CHANGE_RESOURCE_STATE | CLUSTER_CHANGE_RESOURCE_DELETED | CLUSTER_CHANGE_RESOURCE_PROPERTY,
       CLUSTER_CHANGE_GROUP_STATE},
      {network.get(), CLUSTER_CHANGE_NETWORK_STATE | CLUSTER_CHANGE_NETWORK_DELETED | CLUSTER_CHANGE_NETWORK_PROPERTY,
       CLUSTER_CHANGE_NETINTERFACE_STATE},
      {net_interface.get(),
       CLUSTER_CHANGE_NETINTERFACE_STATE | CLUSTER_CHANGE_NETINTERFACE_DELETED | CLUSTER_CHANGE_NETINTERFACE_PROPERTY,
       CLUSTER_CHANGE_NETWORK_STATE},
      {key.get(), CLUSTER_CHANGE_REGISTRY_NAME | CLUSTER_CHANGE_REGISTRY_ATTRIBUTES | CLUSTER_CHANGE_REGISTRY_VALUE |
       CLUSTER_CHANGE_REGISTRY_SUBTREE, CLUSTER_CHANGE_CLUSTER_PROPERTY},
      {cluster.get(), kAll, 0},
  };
  SetLastError(kUntouched);
  for (const Row& row : rows) {
    EXPECT_EQ(RegisterClusterNotify(port.get(), row.own, row.handle, 1), DWORD{ERROR_SUCCESS}) << row.own;
    EXPECT_EQ(RegisterClusterNotify(port.get(), row.own | kHandleClose, row.handle, 1), DWORD{ERROR_SUCCESS}) << row.own;
    EXPECT_EQ(RegisterClusterNotify(port.get(), 0, row.handle, 1), kInvalidParameter);
    if (row.foreign == 0) continue;
    EXPECT_EQ(RegisterClusterNotify(port.get(), row.foreign, row.handle, 1), kInvalidParameter) << row.foreign;
    EXPECT_EQ(RegisterClusterNotify(port.get(), row.own | row.foreign, row.handle, 1), kInvalidParameter) << row.foreign;
    EXPECT_EQ(RegisterClusterNotify(port.get(), kHandleClose, row.handle, 1), kInvalidParameter) << "alone it is a cluster's";
  }
  EXPECT_EQ(RegisterClusterNotify(port.get(), kHandleClose, cluster.get(), 1), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(GetLastError(), kUntouched);
}

TEST_F(Registering, with_handles_that_are_none_is_refused) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  Node node = open_node(cluster, "C1N1");
  const Closing<HCLUSENUM> list(ClusterOpenEnum(cluster.get(), CLUSTER_ENUM_NODE));
  const DWORD filter = CLUSTER_CHANGE_NODE_STATE;
  EXPECT_EQ(RegisterClusterNotify(nullptr, filter, node.get(), 1), kInvalidHandle);
  EXPECT_EQ(RegisterClusterNotify(kNoPort, filter, node.get(), 1), kInvalidHandle);
  EXPECT_EQ(RegisterClusterNotify(reinterpret_cast<HCHANGE>(node.get()), filter, node.get(), 1), kInvalidHandle);
  EXPECT_EQ(RegisterClusterNotify(port.get(), filter, nullptr, 1), kInvalidHandle);
  EXPECT_EQ(RegisterClusterNotify(port.get(), filter, INVALID_HANDLE_VALUE, 1), kInvalidHandle);
  EXPECT_EQ(RegisterClusterNotify(port.get(), filter, port.get(), 1), kInvalidHandle);
  EXPECT_EQ(RegisterClusterNotify(port.get(), filter, list.get(), 1), kInvalidHandle);
  const HNODE closed = node.get();
  node.reset();
  EXPECT_EQ(RegisterClusterNotify(port.get(), filter, closed, 1), kInvalidHandle);
}

TEST_F(Registering, for_one_object_tells_of_it_alone) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  const Node one = open_node(cluster, "C1N1"), two = open_node(cluster, "C1N2");
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE, two.get(), 2), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(PauseClusterNode(one.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(PauseClusterNode(two.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 2, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Registering, twice_tells_each_with_its_key) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, CLUSTER_CHANGE_NODE_STATE, 1);
  const Node node = open_node(cluster, "C1N2");
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE, node.get(), ~DWORD_PTR{0}), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(PauseClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_EQ(next(port), (Told{0, ~DWORD_PTR{0}, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Registering, tells_of_what_happens_afterwards) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  const Node node = open_node(cluster, "C1N2");
  EXPECT_EQ(PauseClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE, node.get(), 1), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Registering, for_a_key_needs_the_right_to_be_notified) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  const Key readable(GetClusterKey(cluster.get(), KEY_READ)), mute(GetClusterKey(cluster.get(), KEY_QUERY_VALUE));
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_REGISTRY_VALUE, readable.get(), 1), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_REGISTRY_VALUE, mute.get(), 1), DWORD{ERROR_ACCESS_DENIED});
}

TEST_F(Registering, for_a_key_that_is_deleted_is_refused) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  const Key root = root_of(cluster), key = make_key(root, "Own");
  ASSERT_EQ(ClusterRegDeleteKey(root.get(), wide("Own").c_str()), ERROR_SUCCESS);
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_REGISTRY_VALUE, key.get(), 1), DWORD{1018}) << "ERROR_KEY_DELETED";
}

TEST_F(Registering, in_strict_mode_takes_no_object_whose_cluster_handle_is_closed) {
  const Com com;
  configure(R"({"strict": true})");
  Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  const Node node = open_node(cluster, "C1N1");
  cluster.reset();
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE, node.get(), 1), kInvalidHandle);
}

// ---- getting --------------------------------------------------------------------------------------------------------

class Getting : public NotifyTest {
 protected:
  Cluster cluster_ = make();
  Port port_ = port_on(cluster_, CLUSTER_CHANGE_NODE_STATE);
  void pause() { EXPECT_EQ(PauseClusterNode(open_node(cluster_, "C1N2").get()), DWORD{ERROR_SUCCESS}); }
};

TEST_F(Getting, needs_its_outputs) {
  pause();
  DWORD_PTR key = 0;
  DWORD type = 0, count = 16;
  WCHAR name[16];
  EXPECT_EQ(GetClusterNotify(port_.get(), nullptr, &type, name, &count, 0), kInvalidParameter);
  EXPECT_EQ(GetClusterNotify(port_.get(), &key, nullptr, name, &count, 0), kInvalidParameter);
  EXPECT_EQ(GetClusterNotify(port_.get(), &key, &type, name, nullptr, 0), kInvalidParameter);
  EXPECT_EQ(GetClusterNotify(port_.get(), &key, &type, nullptr, nullptr, 0), DWORD{ERROR_SUCCESS}) << "without its name";
  EXPECT_EQ(key, DWORD_PTR{1});
  EXPECT_EQ(type, DWORD{CLUSTER_CHANGE_NODE_STATE});
}

TEST_F(Getting, from_what_is_no_port_is_refused) {
  DWORD_PTR key = 0;
  DWORD type = 0, count = 16;
  WCHAR name[16];
  const HCHANGE closed = port_.get();
  port_.reset();
  const HCHANGE others[] = {nullptr, kNoPort, closed, reinterpret_cast<HCHANGE>(cluster_.get())};
  for (const HCHANGE other : others)
    EXPECT_EQ(GetClusterNotify(other, &key, &type, name, &count, INFINITE), kInvalidHandle) << other;
}

TEST_F(Getting, keeps_the_event_when_the_buffer_is_too_small) {
  pause();
  SetLastError(kUntouched);
  DWORD_PTR key = 99;
  DWORD type = 99, count = kUntouched;
  EXPECT_EQ(GetClusterNotify(port_.get(), &key, &type, nullptr, &count, 0), DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(count, 4U);
  GuardedBytes small(4 * sizeof(WCHAR)), enough(5 * sizeof(WCHAR));
  count = 4;
  EXPECT_EQ(GetClusterNotify(port_.get(), &key, &type, small.as<WCHAR>(), &count, 0), DWORD{ERROR_MORE_DATA});
  EXPECT_EQ(count, 4U);
  EXPECT_EQ(small.get()[0], 0xCC);
  EXPECT_EQ(key, DWORD_PTR{99});
  EXPECT_EQ(type, 99U);
  count = 5;
  EXPECT_EQ(GetClusterNotify(port_.get(), &key, &type, enough.as<WCHAR>(), &count, 0), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(count, 4U);
  EXPECT_EQ(narrow(enough.as<WCHAR>()), "C1N2");
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_EQ(next(port_), kNothing);
}

TEST_F(Getting, waits_no_longer_than_asked) {
  EXPECT_EQ(next(port_), kNothing);
  EXPECT_EQ(next(port_, 20), kNothing);
  DWORD_PTR key = 99;
  DWORD type = 99, count = 16;
  WCHAR name[16] = {'x', 0};
  EXPECT_EQ(GetClusterNotify(port_.get(), &key, &type, name, &count, 0), DWORD{WAIT_TIMEOUT});
  EXPECT_TRUE(key == 99 && type == 99 && count == 16 && name[0] == 'x') << "nothing is stored";
}

TEST_F(Getting, waits_for_what_another_thread_does) {
  std::thread other([this] { pause(); });
  EXPECT_EQ(next(port_, INFINITE), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  other.join();
}

TEST_F(Getting, ends_when_another_thread_closes_the_port) {
  std::atomic<bool> waits{false};
  std::thread waiter([&] {
    waits = true;
    EXPECT_EQ(next(port_, INFINITE), Told{ERROR_INVALID_HANDLE});
  });
  while (!waits) std::this_thread::yield();
  EXPECT_TRUE(CloseClusterNotifyPort(port_.get()));
  waiter.join();
  port_.release();
}

TEST_F(Getting, by_several_threads_gives_each_event_to_one) {
  constexpr int kEvents = 200;
  std::atomic<int> seen{0};
  std::vector<std::thread> threads;
  for (int i = 0; i < 4; ++i)
    threads.emplace_back([&] {
      while (next(port_, INFINITE).error == ERROR_SUCCESS) ++seen;
    });
  const Node node = open_node(cluster_, "C1N2");
  for (int i = 0; i < kEvents; ++i)
    EXPECT_EQ(i % 2 == 0 ? PauseClusterNode(node.get()) : ResumeClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_TRUE(wait_until([&] { return seen >= kEvents; }, static_cast<int>(kSoon_ms)));
  EXPECT_TRUE(CloseClusterNotifyPort(port_.get()));
  for (auto& thread : threads) thread.join();
  port_.release();
  EXPECT_EQ(seen, kEvents);
}

TEST_F(Getting, from_a_port_of_the_other_kind_is_refused) {
  const Port second = port_on(cluster_, Filters{{CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_ALL_V2}});
  const Node node = open_node(cluster_, "C1N1");
  EXPECT_EQ(next(second, INFINITE), Told{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(next_v2(port_, INFINITE), ToldV2{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(RegisterClusterNotify(second.get(), CLUSTER_CHANGE_NODE_STATE, node.get(), 1), kInvalidParameter);
  EXPECT_EQ(RegisterClusterNotifyV2(port_.get(), {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_STATE_V2}, node.get(), 1), kInvalidParameter);
  expect_refused(CreateClusterNotifyPort(second.get(), cluster_.get(), kAll, 1), kInvalidParameter);
  NOTIFY_FILTER_AND_TYPE filter = {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_ALL_V2};
  expect_refused(CreateClusterNotifyPortV2(port_.get(), cluster_.get(), &filter, 1, 1), kInvalidParameter);
}

// ---- closing --------------------------------------------------------------------------------------------------------

using ClosingPort = NotifyTest;

TEST_F(ClosingPort, always_succeeds) {
  const Cluster cluster = make();
  Port port = port_on(cluster);
  const HCHANGE value = port.release();
  SetLastError(kUntouched);
  EXPECT_TRUE(CloseClusterNotifyPort(value));
  EXPECT_EQ(GetLastError(), kUntouched);
  for (const HCHANGE none : {value, HCHANGE{}, kNoPort, reinterpret_cast<HCHANGE>(cluster.get())}) {
    SetLastError(kUntouched);
    EXPECT_TRUE(CloseClusterNotifyPort(none));
    EXPECT_EQ(GetLastError(), kInvalidHandle);
  }
  EXPECT_EQ(name_of(cluster), "C1");
}

// ---- what is told ---------------------------------------------------------------------------------------------------

using Telling = NotifyTest;

TEST_F(Telling, of_nodes_that_come_and_go) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, CLUSTER_CHANGE_NODE_ADDED | CLUSTER_CHANGE_NODE_DELETED | CLUSTER_CHANGE_NODE_STATE |
                                         CLUSTER_CHANGE_NETINTERFACE_ADDED | CLUSTER_CHANGE_NETINTERFACE_DELETED);
  const Node node = add(cluster, "C1N3");
  ASSERT_EQ(EvictClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_ADDED, "C1N3"}));
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NETINTERFACE_ADDED, "C1N3 - Ethernet"}));
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N3"}));
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NETINTERFACE_DELETED, "C1N3 - Ethernet"}));
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_DELETED, "C1N3"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Telling, of_a_late_node_to_one_who_only_waits) {
  // Late enough for this machine to ask for it before it comes: the first delay for which that holds.
  for (int delay_ms = 400, round = 1;; delay_ms *= 4, ++round) {
    ASSERT_LT(delay_ms, 1'000'000);
    const std::string name = "C" + std::to_string(round), late = name + "N2";
    configure(R"({"timeouts": {"grace_ms": 20}, "scenario": {"nodes": {")" + late + R"(": {"phase": 105, "delay_ms": )" +
              std::to_string(delay_ms) + "}}}}");
    Request request(name, {name + "N1", late, name + "N3"});
    const Cluster cluster = create(request);
    ASSERT_NE(cluster, nullptr) << GetLastError();
    const Port port = port_on(cluster, CLUSTER_CHANGE_NODE_STATE);
    if (state_of(cluster, late) == ClusterNodeUp) continue;
    EXPECT_EQ(next(port, INFINITE), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, late}));
    EXPECT_EQ(state_of(cluster, late), ClusterNodeUp);
    break;
  }
}

// Time moves when somebody looks, and one who polls looks.
TEST_F(Telling, of_a_resource_that_comes_online_to_one_who_only_polls) {
  configure(R"({"timeouts": {"online_ms": 50}})");
  const Cluster cluster = make();
  const Group group(CreateClusterGroup(cluster.get(), wide("Web").c_str()));
  const Resource resource(create_resource(group.get(), "App", "Generic Application"));
  const Port port = port_on(cluster, CLUSTER_CHANGE_GROUP_STATE);
  ASSERT_EQ(OnlineClusterResource(resource.get()), DWORD{ERROR_IO_PENDING});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_GROUP_STATE, "Web"})) << "pending";
  Told told;
  EXPECT_TRUE(wait_until([&] { return (told = next(port)) != kNothing; }));
  EXPECT_EQ(told, (Told{0, 1, CLUSTER_CHANGE_GROUP_STATE, "Web"})) << "online";
}

TEST_F(Telling, of_the_registry_by_path) {
  const Cluster cluster = make();
  const Key root = root_of(cluster);
  const DWORD registry = CLUSTER_CHANGE_REGISTRY_NAME | CLUSTER_CHANGE_REGISTRY_VALUE | CLUSTER_CHANGE_REGISTRY_ATTRIBUTES;
  const Port all = port_on(cluster, registry | CLUSTER_CHANGE_REGISTRY_SUBTREE), only_root = port_on(cluster, registry);
  const Key own = make_key(root, "Own"), key = make_key(own, "Key");
  set_value(key, "v", 1);
  set_value(root, "r", 1);
  EXPECT_EQ(ClusterRegDeleteValue(key.get(), wide("V").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(ClusterRegDeleteKey(own.get(), wide("KEY").c_str()), ERROR_SUCCESS);
  EXPECT_EQ(next(all), (Told{0, 1, CLUSTER_CHANGE_REGISTRY_NAME, "Own"}));
  EXPECT_EQ(next(all), (Told{0, 1, CLUSTER_CHANGE_REGISTRY_NAME, "Own\\Key"}));
  EXPECT_EQ(next(all), (Told{0, 1, CLUSTER_CHANGE_REGISTRY_VALUE, "Own\\Key"}));
  EXPECT_EQ(next(all), (Told{0, 1, CLUSTER_CHANGE_REGISTRY_VALUE, ""}));
  EXPECT_EQ(next(all), (Told{0, 1, CLUSTER_CHANGE_REGISTRY_VALUE, "Own\\Key"}));
  EXPECT_EQ(next(all), (Told{0, 1, CLUSTER_CHANGE_REGISTRY_NAME, "Own\\Key"}));
  EXPECT_EQ(next(all), kNothing);
  EXPECT_EQ(next(only_root), (Told{0, 1, CLUSTER_CHANGE_REGISTRY_VALUE, ""}));
  EXPECT_EQ(next(only_root), kNothing);
}

TEST_F(Telling, of_one_key_with_or_without_what_is_below) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  const Key root = root_of(cluster), own = make_key(root, "Own"), below = make_key(own, "Below"), other = make_key(root, "Other");
  const DWORD value = CLUSTER_CHANGE_REGISTRY_VALUE;
  EXPECT_EQ(RegisterClusterNotify(port.get(), value, own.get(), 1), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(RegisterClusterNotify(port.get(), value | CLUSTER_CHANGE_REGISTRY_SUBTREE, own.get(), 2), DWORD{ERROR_SUCCESS});
  for (const Key* key : {&other, &below, &own}) set_value(*key, "v", 1);
  EXPECT_EQ(next(port), (Told{0, 2, value, "Own\\Below"}));
  EXPECT_EQ(next(port), (Told{0, 1, value, "Own"}));
  EXPECT_EQ(next(port), (Told{0, 2, value, "Own"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Telling, of_a_new_name) {
  const Cluster cluster = create("C1", {"C1N1"});
  const Port port = port_on(cluster, CLUSTER_CHANGE_CLUSTER_PROPERTY);
  ASSERT_EQ(SetClusterName(cluster.get(), wide("C9").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_CLUSTER_PROPERTY, "C9"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Telling, of_the_end_of_the_cluster_and_then_of_an_error) {
  const Cluster cluster = make();
  const Port port = port_on(cluster);
  ASSERT_EQ(destroy(cluster), DWORD{ERROR_SUCCESS});
  Told told = next(port);
  while (told.error == ERROR_SUCCESS && told.type != CLUSTER_CHANGE_CLUSTER_STATE) told = next(port);
  EXPECT_EQ(told, (Told{0, 1, CLUSTER_CHANGE_CLUSTER_STATE, "C1"}));
  EXPECT_EQ(next(port, INFINITE), Told{RPC_S_SERVER_UNAVAILABLE});
  EXPECT_EQ(next(port, 0), Told{RPC_S_SERVER_UNAVAILABLE});
}

// ---- closed handles -------------------------------------------------------------------------------------------------

using Closed = NotifyTest;

TEST_F(Closed, handle_of_the_cluster_is_told_by_name) {
  const Cluster owner = make();
  Cluster cluster = open("C1"), other = open("C1");
  const Port port = port_on(cluster);
  other.reset();
  EXPECT_EQ(next(port), kNothing) << "another handle";
  cluster.reset();
  EXPECT_EQ(next(port), (Told{0, 1, kHandleClose, "C1"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Closed, handle_is_not_told_to_one_who_did_not_ask) {
  const Cluster owner = make();
  Cluster cluster = open("C1");
  const Port port = port_on(cluster, kAll & ~kHandleClose);
  cluster.reset();
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Closed, handle_of_an_object_is_told_by_its_name) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  Node node = open_node(cluster, "C1N1"), same_node = open_node(cluster, "C1N1");
  auto group = open_group(cluster, "Cluster Group");
  auto resource = open_resource(cluster, "Cluster Name");
  Key key = make_key(root_of(cluster), "Own\\Key");
  const auto listen = [&](DWORD filter, HANDLE handle, DWORD_PTR notify_key) {
    EXPECT_EQ(RegisterClusterNotify(port.get(), filter | kHandleClose, handle, notify_key), DWORD{ERROR_SUCCESS});
  };
  listen(CLUSTER_CHANGE_NODE_STATE, node.get(), 1);
  listen(CLUSTER_CHANGE_NODE_STATE, node.get(), 1);
  listen(CLUSTER_CHANGE_GROUP_STATE, group.get(), 2);
  listen(CLUSTER_CHANGE_RESOURCE_STATE, resource.get(), 3);
  listen(CLUSTER_CHANGE_REGISTRY_VALUE, key.get(), 4);
  same_node.reset();
  EXPECT_EQ(next(port), kNothing);
  key.reset();
  resource.reset();
  group.reset();
  node.reset();
  EXPECT_EQ(next(port), (Told{0, 4, kHandleClose, ""}));
  EXPECT_EQ(next(port), (Told{0, 3, kHandleClose, "Cluster Name"}));
  EXPECT_EQ(next(port), (Told{0, 2, kHandleClose, "Cluster Group"}));
  EXPECT_EQ(next(port), (Told{0, 1, kHandleClose, "C1N1"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Closed, handle_of_an_object_is_told_by_the_name_it_has_by_then) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  auto group = open_group(cluster, "Cluster Group"), other = open_group(cluster, "Available Storage");
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_GROUP_STATE | kHandleClose, group.get(), 1), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(SetClusterGroupName(group.get(), wide("New").c_str()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(SetClusterGroupName(other.get(), wide("Cluster Group").c_str()), DWORD{ERROR_SUCCESS});
  group.reset();
  EXPECT_EQ(next(port), (Told{0, 1, kHandleClose, "New"}));
}

// As a monitor does that opens its objects anew each time it looks.
TEST_F(Closed, handle_of_an_object_ends_what_was_registered_with_it) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  const Node node = open_node(cluster, "C1N2");
  for (DWORD_PTR key = 1; key <= 3; ++key)
    EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE, open_node(cluster, "C1N2").get(), key), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE, node.get(), 4), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(PauseClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 4, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_EQ(next(port), kNothing);
}

TEST_F(Closed, handle_of_an_object_is_told_behind_all_that_was_before) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  Node node = open_node(cluster, "C1N2");
  const Node same_node = open_node(cluster, "C1N2");
  EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE | kHandleClose, node.get(), 1), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(PauseClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  node.reset();
  EXPECT_EQ(ResumeClusterNode(same_node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_EQ(next(port), (Told{0, 1, kHandleClose, "C1N2"}));
  EXPECT_EQ(next(port), kNothing) << "whoever was told of the close may have let go of what the key stands for";
}

TEST_F(Closed, handle_wakes_one_who_waits) {
  const Cluster owner = make();
  Cluster cluster = open("C1");
  const Port port = port_on(cluster, kHandleClose);
  std::thread closer([&] { cluster.reset(); });
  EXPECT_EQ(next(port, INFINITE), (Told{0, 1, kHandleClose, "C1"}));
  closer.join();
}

TEST_F(Closed, handle_may_outlive_the_port_that_listens) {
  const Cluster owner = make();
  Cluster cluster = open("C1");
  for (int i = 0; i < 1'000; ++i) ASSERT_NE(port_on(cluster), nullptr);
  cluster.reset();
}

TEST_F(Closed, handle_is_told_from_many_threads_at_once) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, 0);
  std::vector<std::thread> threads;
  for (int i = 0; i < 4; ++i)
    threads.emplace_back([&] {
      for (int each = 0; each < 100; ++each) {
        const Node node = open_node(cluster, "C1N1");
        EXPECT_EQ(RegisterClusterNotify(port.get(), CLUSTER_CHANGE_NODE_STATE | kHandleClose, node.get(), 1), DWORD{ERROR_SUCCESS});
      }
    });
  for (auto& thread : threads) thread.join();
  for (int i = 0; i < 400; ++i) ASSERT_EQ(next(port), (Told{0, 1, kHandleClose, "C1N1"})) << i;
  EXPECT_EQ(next(port), kNothing);
}

// ---- the event handle -----------------------------------------------------------------------------------------------

class EventHandle : public NotifyTest {
 protected:
  static bool is_signalled(HANDLE handle, DWORD timeout_ms = 0) {
#if defined(_WIN32)
    return WaitForSingleObject(handle, timeout_ms) == WAIT_OBJECT_0;
#else
    pollfd ready{static_cast<int>(reinterpret_cast<intptr_t>(handle)), POLLIN, 0};
    return poll(&ready, 1, static_cast<int>(timeout_ms)) == 1 && (ready.revents & POLLIN) != 0;
#endif
  }
};

TEST_F(EventHandle, is_signalled_while_an_event_can_be_fetched) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, CLUSTER_CHANGE_NODE_STATE);
  HANDLE handle = nullptr, again = nullptr;
  SetLastError(kUntouched);
  ASSERT_EQ(GetNotifyEventHandle(port.get(), &handle), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_EQ(GetNotifyEventHandle(port.get(), &again), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(handle, again);
  EXPECT_NE(handle, nullptr);
  EXPECT_FALSE(is_signalled(handle));
  const Node node = open_node(cluster, "C1N2");
  EXPECT_EQ(PauseClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_TRUE(is_signalled(handle, kSoon_ms));
  EXPECT_EQ(ResumeClusterNode(node.get()), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_TRUE(is_signalled(handle, kSoon_ms)) << "there is another";
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
  EXPECT_FALSE(is_signalled(handle));
}

TEST_F(EventHandle, is_there_for_ports_of_either_kind) {
  const Cluster cluster = make();
  const Port port = port_on(cluster, Filters{{CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_STATE_V2}});
  HANDLE handle = nullptr;
  ASSERT_EQ(GetNotifyEventHandle(port.get(), &handle), DWORD{ERROR_SUCCESS});
  EXPECT_EQ(PauseClusterNode(open_node(cluster, "C1N2").get()), DWORD{ERROR_SUCCESS});
  EXPECT_TRUE(is_signalled(handle, kSoon_ms));
}

TEST_F(EventHandle, of_what_is_no_port_is_refused) {
  const Cluster cluster = make();
  Port port = port_on(cluster);
  HANDLE handle = &handle;
  EXPECT_EQ(GetNotifyEventHandle(port.get(), nullptr), kInvalidParameter);
  EXPECT_EQ(GetNotifyEventHandle(nullptr, &handle), kInvalidHandle);
  EXPECT_EQ(GetNotifyEventHandle(kNoPort, &handle), kInvalidHandle);
  EXPECT_EQ(GetNotifyEventHandle(reinterpret_cast<HCHANGE>(cluster.get()), &handle), kInvalidHandle);
  const HCHANGE closed = port.get();
  port.reset();
  EXPECT_EQ(GetNotifyEventHandle(closed, &handle), kInvalidHandle);
  EXPECT_EQ(handle, &handle);
}

#if !defined(_WIN32)

TEST_F(EventHandle, and_its_port_are_none_of_a_forked_childs) {
#if defined(__SANITIZE_THREAD__) || defined(__SANITIZE_ADDRESS__)
  GTEST_SKIP() << "not applicable: sanitizers do not carry their own locks over a fork, and the port's thread may hold one";
#endif
  const Cluster cluster = make();
  const Port port = port_on(cluster, CLUSTER_CHANGE_NODE_STATE);
  HANDLE handle = nullptr;
  ASSERT_EQ(GetNotifyEventHandle(port.get(), &handle), DWORD{ERROR_SUCCESS});
  const pid_t child = fork();
  if (child == 0) {
    DWORD_PTR key = 0;
    DWORD type = 0;
    if (GetClusterNotify(port.get(), &key, &type, nullptr, nullptr, 0) != kInvalidHandle) _exit(1);
    CloseClusterNotifyPort(port.get());
    const HCLUSTER own = OpenCluster(u"C1");
    const HCHANGE own_port = CreateClusterNotifyPort(kNoPort, own, CLUSTER_CHANGE_NODE_STATE, 2);
    const HNODE node = OpenClusterNode(own, u"C1N2");
    HANDLE own_handle = nullptr;
    if (!own_port || GetNotifyEventHandle(own_port, &own_handle) != ERROR_SUCCESS) _exit(2);
    if (PauseClusterNode(node) != ERROR_SUCCESS || !is_signalled(own_handle, kSoon_ms)) _exit(3);
    if (GetClusterNotify(own_port, &key, &type, nullptr, nullptr, 0) != ERROR_SUCCESS || key != 2) _exit(4);
    CloseClusterNotifyPort(own_port);
    exit(0);                                        // with the node and cluster still open
  }
  int status = 0;
  ASSERT_EQ(waitpid(child, &status, 0), child);
  EXPECT_TRUE(WIFEXITED(status) && WEXITSTATUS(status) == 0) << status;
  EXPECT_TRUE(is_signalled(handle, kSoon_ms)) << "what the child has done is seen";
  EXPECT_EQ(next(port), (Told{0, 1, CLUSTER_CHANGE_NODE_STATE, "C1N2"}));
}

#endif

}  // namespace
}  // namespace clus::test
