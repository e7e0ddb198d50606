// Resources whose stop, termination or health check fails.
#include <chrono>
#include <thread>

#include "engine/stored_faults.hpp"
#include "resource_fixture.hpp"

namespace clus::test::of_resources {
namespace {

using faults::Step;

constexpr DWORD kResourceFailed = ERROR_RESOURCE_FAILED;

void let_fail(const std::string& resource, Step step) {
  EXPECT_TRUE(engine::add_fault(config::system_environment(), "C1",
                                {.name = resource, .step = step, .status = Error::GenFailure}));
}

bool has_failed_soon(HRESOURCE resource) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  while (state_of(resource) != ClusterResourceFailed && std::chrono::steady_clock::now() < end)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  return state_of(resource) == ClusterResourceFailed;
}

constexpr Statement kResourceFailures[] = {
    {"3.1.4.2.19", "a resource that cannot be taken offline ends failed",
     [](World& world) {
       const HRESOURCE app = world.online();
       let_fail("App", Step::Stop);
       EXPECT_EQ(OfflineClusterResource(app), kResourceFailed);
       EXPECT_EQ(state_of(app), ClusterResourceFailed);
       EXPECT_EQ(
           as<DWORD>(value_in(answer_of(app, CLUSCTL_RESOURCE_GET_RO_COMMON_PROPERTIES), "LastOperationStatusCode")
                         .substr(0, 4)),
           DWORD{ERROR_GEN_FAILURE});
     }},
    {"3.1.4.2.18", "a resource that is online is checked, and fails by its check",
     [](World& world) {
       const HRESOURCE app = world.online();
       world.set_number(app, "RestartAction", 0);
       world.set_number(app, "LooksAlivePollInterval", 10);
       let_fail("App", Step::Health);
       EXPECT_TRUE(has_failed_soon(app));
     }},
    {"page Offline", "a resource whose stop fails is terminated, and its group moves",
     [](World& world) {
       const Trio trio(world);
       trio.start();
       let_fail("App", Step::Stop);
       EXPECT_EQ(MoveClusterGroup(trio.group, world.node("N3")), kSuccess);
       EXPECT_EQ(node_of(trio.app), "N3");
       EXPECT_EQ(state_of(trio.app), ClusterResourceOnline);
     }},
    {"3.1.1.1.4", "a group is on one node only, so it stays while a resource may run",
     [](World& world) {
       const Trio trio(world);
       trio.start();
       let_fail("App", Step::Stop);
       let_fail("App", Step::Terminate);
       EXPECT_EQ(MoveClusterGroup(trio.group, world.node("N3")), kResourceFailed);
       EXPECT_EQ(node_of(trio.app), "N2");
       EXPECT_EQ(state_of(trio.base), ClusterResourceOnline);
       EXPECT_EQ(DeleteClusterResource(trio.app), kInvalidState);
       EXPECT_EQ(DestroyClusterGroup(trio.group), kInvalidState);
     }},
    {"3.1.1.1.4", "a disk that may still run does not become the witness on another node",
     [](World& world) {
       ASSERT_EQ(MoveClusterGroup(world.open_group("Available Storage"), world.node("N2")), kSuccess);
       let_fail("Cluster Disk 1", Step::Terminate);
       EXPECT_EQ(SetClusterQuorumResource(world.disk(), nullptr, 1024), kInvalidState);
       EXPECT_EQ(node_of(world.disk()), "N2");
       EXPECT_EQ(state_of(world.disk()), ClusterResourceOnline);
     }},
    {"3.1.1.1.4", "a shared volume that may still run does not return to the storage on another node",
     [](World& world) {
       const HRESOURCE volume = world.volume();
       ASSERT_EQ(MoveClusterGroup(world.open_group(group_of(volume)), world.node("N2")), kSuccess);
       let_fail("Cluster Disk 1", Step::Terminate);
       EXPECT_EQ(RemoveResourceFromClusterSharedVolumes(volume), kInvalidState);
       EXPECT_EQ(node_of(volume), "N2");
     }},
};
INSTANTIATE_TEST_SUITE_P(resource_failures, Statements, testing::ValuesIn(kResourceFailures));

}  // namespace
}  // namespace clus::test::of_resources
