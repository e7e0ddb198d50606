// Functions that fail or are slow because a fault asks for it.
#include <atomic>
#include <chrono>

#include "../failures.hpp"
#include "base/cause.hpp"
#include "function_faults.hpp"

#if !defined(_WIN32)
#include <sys/wait.h>
#include <unistd.h>
#endif

namespace clus::test {
namespace {

constexpr DWORD kNoServer = RPC_S_SERVER_UNAVAILABLE, kWrongState = ERROR_INVALID_STATE;
using FunctionNames = std::vector<std::string>;

int failures_among(const Node& node, int calls) {
  int failures = 0;
  for (int i = 0; i < calls; ++i)
    if (GetClusterNodeState(node.get()) == ClusterNodeStateUnknown && GetLastError() == kWrongState) ++failures;
  return failures;
}

TEST_F(FunctionFaults, TheNextCallsFailWithoutEffectAndARetrySucceeds) {
  make();
  const Group group = new_group("Web");
  const Node target = node("N3");
  const std::string before = owner(group);
  ASSERT_NE(before, "N3");
  const std::uint32_t number = inject(fault_of("MoveClusterGroup", kNoServer, 2));
  for (int i = 0; i < 2; ++i) {
    EXPECT_EQ(MoveClusterGroup(group.get(), target.get()), kNoServer);
    EXPECT_NE(cause().find("Fault " + std::to_string(number) + " injected"), std::string::npos) << cause();
    EXPECT_EQ(owner(group), before);
  }
  EXPECT_EQ(left(), FunctionNames());
  EXPECT_NE(MoveClusterGroup(group.get(), target.get()), kNoServer);
  EXPECT_TRUE(wait_until([&] { return owner(group) == "N3"; }));
}

TEST_F(FunctionFaults, OneWithoutACountHoldsUntilItIsCleared) {
  make();
  const Node first = node("N1");
  inject(fault_of("GetClusterNodeState", kWrongState, clus::faults::kAlways));
  EXPECT_EQ(failures_among(first, 5), 5);
  ASSERT_TRUE(engine::clear_faults(config::system_environment(), "C1", {}));
  EXPECT_EQ(GetClusterNodeState(first.get()), ClusterNodeUp);
}

TEST_F(FunctionFaults, SeveralFollowEachOther) {
  make();
  const Node first = node("N1");
  inject(fault_of("PauseClusterNode", kNoServer));
  inject(fault_of("PauseClusterNode", kWrongState));
  EXPECT_EQ(PauseClusterNode(first.get()), kNoServer);
  EXPECT_EQ(PauseClusterNode(first.get()), kWrongState);
  EXPECT_EQ(PauseClusterNode(first.get()), kSuccess);
}

TEST_F(FunctionFaults, ThreadsShareTheCount) {
  make();
  const Node first = node("N1");
  inject(fault_of("GetClusterNodeState", kWrongState, 25));
  std::atomic<int> failures{0};
  std::vector<std::thread> threads;
  for (int i = 0; i < 4; ++i) threads.emplace_back([&] { failures += failures_among(first, 20); });
  for (std::thread& thread : threads) thread.join();
  EXPECT_EQ(failures, 25);
}

#if !defined(_WIN32)
TEST_F(FunctionFaults, ProcessesShareTheCount) {
  if (on_site()) GTEST_SKIP() << "not applicable: a child of a fork cannot use the threads that talk to the site";
  make();
  inject(fault_of("GetClusterNodeState", kWrongState, 25));
  cluster_.reset();
  pid_t children[3] = {};
  for (pid_t& child : children) {
    child = fork();
    ASSERT_GE(child, 0);
    if (child == 0) _exit(failures_among(open_node(open("C1"), "N1"), 20));
  }
  int failures = 0;
  for (const pid_t child : children) {
    int status = 0;
    ASSERT_EQ(waitpid(child, &status, 0), child);
    failures += WEXITSTATUS(status);
  }
  EXPECT_EQ(failures, 25);
}
#endif

TEST_F(FunctionFaults, CallsAboutAnotherClusterDoNotMeetThem) {
  make();
  const Cluster other = create("C2", {"M1"});
  inject(fault_of("OpenCluster", kWrongState));
  inject(fault_of("GetClusterNodeState", kWrongState));
  EXPECT_NE(open("C2"), nullptr);
  EXPECT_EQ(state_of(other, "M1"), ClusterNodeUp);
  EXPECT_EQ(left().size(), 2U);
  EXPECT_EQ(open("N2"), nullptr);
  expect_cause(kWrongState, {"OpenCluster failed"});
}

TEST_F(FunctionFaults, CallsAboutTheLocalClusterGetTheCodeUntranslated) {
  make();
  WCHAR text[64];
  DWORD count = 64;
  BOOL is_on = FALSE;
  inject(fault_of("OpenCluster", kNoServer));
  EXPECT_EQ(open(""), nullptr);
  EXPECT_EQ(GetLastError(), kNoServer);
  inject(fault_of("GetClusterNodeId", kNoServer));
  EXPECT_EQ(GetClusterNodeId(nullptr, text, &count), kNoServer);
  inject(fault_of("ClusterRegEnumKey", kNoServer));
  EXPECT_EQ(static_cast<DWORD>(ClusterRegEnumKey(nullptr, 0, text, &count, nullptr)), kNoServer);
  inject(fault_of("IsFileOnClusterSharedVolume", kNoServer));
  EXPECT_EQ(IsFileOnClusterSharedVolume(wide("C:\\a").c_str(), &is_on), kNoServer);
}

TEST_F(FunctionFaults, ACodeThatTheFunctionHasAnywayStillNamesTheFault) {
  make();
  inject(fault_of("OpenClusterNode", ERROR_CLUSTER_NODE_NOT_FOUND));
  EXPECT_EQ(node("N1"), nullptr);
  expect_cause(ERROR_CLUSTER_NODE_NOT_FOUND, {"OpenClusterNode failed"});
}

TEST_F(FunctionFaults, OnlyTheNameThatTheProgramCallsCounts) {
  make();
  inject(fault_of("AddClusterNodeEx", kWrongState));
  EXPECT_NE(add(cluster_, "N4"), nullptr);
  EXPECT_EQ(left(), FunctionNames{"AddClusterNodeEx"});
}

TEST_F(FunctionFaults, ACallThatIsRefusedBeforeItReachesTheClusterDoesNotCount) {
  make();
  inject(fault_of("OpenClusterGroup", kWrongState));
  EXPECT_EQ(OpenClusterGroup(cluster_.get(), nullptr), nullptr);
  EXPECT_EQ(GetLastError(), kInvalidParameter);
  EXPECT_EQ(name_of(cluster_), "C1");
  EXPECT_EQ(left(), FunctionNames{"OpenClusterGroup"});
}

TEST_F(FunctionFaults, TheCallsOfACallbackCountForThemselves) {
  make();
  inject(fault_of("OpenClusterNode", kWrongState));
  std::vector<bool> opened;
  Recorder recorder;
  recorder.then = [&](const Line&) {
    if (opened.empty()) inject(fault_of("AddClusterNode", kNoServer));  // too late for the call that runs
    opened.push_back(node("N1") != nullptr);
    return TRUE;
  };
  EXPECT_NE(add(cluster_, "N4", &recorder), nullptr);
  ASSERT_GE(opened.size(), 2U);
  EXPECT_FALSE(opened[0]);
  EXPECT_TRUE(opened[1]);
  EXPECT_EQ(left(), FunctionNames{"AddClusterNode"});
}

DWORD WINAPI ask_for_state(LPVOID node, HANDLE, ULONG, LPWSTR, PDWORD) {
  EXPECT_EQ(GetClusterNodeState(static_cast<HNODE>(node)), ClusterNodeUp);
  return ERROR_SUCCESS;
}

TEST_F(FunctionFaults, TheCallsOfAReasonHandlerDoNotMeetThoseOfTheCallThatAsksIt) {
  make();
  const Node first = node("N1");
  inject(fault_of("PauseClusterNodeEx2", kNoServer));
  CLUSAPI_REASON_HANDLER handler = {first.get(), ask_for_state};
  ClusapiSetReasonHandler(&handler);
  EXPECT_EQ(PauseClusterNodeEx2(first.get(), FALSE, 0, nullptr, nullptr), kNoServer);
  ClusapiSetReasonHandler(nullptr);
}

TEST_F(FunctionFaults, ACreateMeetsThoseOfItsName) {
  inject(fault_of("createcluster", kNoServer));
  EXPECT_NE(create("C2", {"M1"}), nullptr);
  Recorder recorder;
  EXPECT_EQ(create("c1.example.org", {"N1"}, &recorder), nullptr);
  expect_cause(kNoServer, {"CreateCluster failed"});
  EXPECT_TRUE(recorder.lines.empty());
  expect_nothing_left("C1", {"N1"});
  EXPECT_NE(create("C1", {"N1"}), nullptr);
}

TEST_F(FunctionFaults, AnEventWaitsForTheRetry) {
  make();
  const Closing<HCHANGE> port(CreateClusterNotifyPort(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster_.get(),
                                                      CLUSTER_CHANGE_GROUP_ADDED, 0));
  const Group group = new_group("Web");
  inject(fault_of("GetClusterNotify", kNoServer));
  DWORD_PTR key = 0;
  WCHAR name[64] = {};
  DWORD type = 0, count = 64;
  EXPECT_EQ(GetClusterNotify(port.get(), &key, &type, name, &count, 60'000), kNoServer);
  EXPECT_EQ(GetClusterNotify(port.get(), &key, &type, name, &count, 60'000), kSuccess);
  EXPECT_EQ(narrow(name), "Web");
}

TEST_F(FunctionFaults, ASlowCallSucceedsAfterItsDelay) {
  make();
  const Node first = node("N1");
  inject(delay_of("PauseClusterNode", 300));
  const auto start = std::chrono::steady_clock::now();
  EXPECT_EQ(PauseClusterNode(first.get()), kSuccess);
  EXPECT_GE(std::chrono::steady_clock::now() - start, std::chrono::milliseconds(280));  // timers of Windows are coarse
  EXPECT_EQ(GetClusterNodeState(first.get()), ClusterNodePaused);
  EXPECT_EQ(left(), FunctionNames());
}

// The slow call sees a change that has begun after it. On a busy machine the change may be late, so the delay grows.
TEST_F(FunctionFaults, OthersChangeTheClusterWhileACallIsSlow) {
  make();
  const Node first = node("N1");
  CLUSTER_NODE_STATE seen = ClusterNodeUp;
  for (Millis delay_ms = 250; seen != ClusterNodePaused && delay_ms <= 16'000; delay_ms *= 2) {
    ResumeClusterNode(first.get());
    inject(delay_of("GetClusterNodeState", delay_ms));
    std::thread slow([&] { seen = GetClusterNodeState(first.get()); });
    EXPECT_TRUE(wait_until([] { return left().empty(); }, 60'000));
    EXPECT_EQ(PauseClusterNode(first.get()), kSuccess);
    slow.join();
  }
  EXPECT_EQ(seen, ClusterNodePaused);
}

TEST_F(FunctionFaults, OneThatNoCallWouldMeetIsRefusedWithTheReason) {
  make();
  const auto expect_refused = [](const clus::faults::Fault& fault, std::string_view reason) {
    EXPECT_EQ(engine::add_fault(config::system_environment(), "C1", fault).error(), Error::InvalidParameter)
        << fault.name;
    const std::string_view text = clus::cause::kept_for(Error::InvalidParameter);
    EXPECT_NE(text.find(reason), std::string_view::npos) << text;
  };
  expect_refused(fault_of("MoveClustrGroup", kNoServer), "Did you mean MoveClusterGroup?");
  expect_refused(fault_of("printf", kNoServer), "no function \"printf\"");
  expect_refused(fault_of("closecluster", kNoServer), "CloseCluster cannot have a fault: it only closes");
  expect_refused(fault_of("ClusterEnumEx", kNoServer), "opens the list");
  expect_refused(fault_of("ClusterRegBatchAddCommand", kNoServer), "batch");
  expect_refused(fault_of("BackupClusterDatabase", kNoServer), "not implemented");
  expect_refused(fault_of("OpenClusterEx2", kNoServer), "not implemented");
  expect_refused(fault_of("ClusapiGetErrorCause", kNoServer), "does not operate on a cluster");
  clus::faults::Fault odd = fault_of("OpenCluster", 0);
  odd.hangs = true;
  expect_refused(odd, "Only resources can hang");
  odd = fault_of("OpenCluster", kNoServer);
  odd.nodes = {"N1", "n1"};
  expect_refused(odd, "named twice");
  EXPECT_EQ(left(), FunctionNames());
}

}  // namespace
}  // namespace clus::test
