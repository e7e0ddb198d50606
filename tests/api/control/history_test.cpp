// Control codes and properties that tell how a cluster runs, and what has happened there.
#include <chrono>

#include "control_fixture.hpp"
#include "engine/faults.hpp"

namespace clus::test {
namespace {

class HistoryControls : public ControlTest {
 protected:
  void SetUp() override {
    make();
    web_ = new_group("Web");
    app_ = new_resource(web_, "App");
    ASSERT_EQ(OnlineClusterGroup(web_.get(), nullptr), kSuccess);
  }
  static std::int64_t now_ms() {
    using namespace std::chrono;
    return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
  }
  static std::int64_t to_ms(const FILETIME& time) {
    return static_cast<std::int64_t>((std::uint64_t{time.dwHighDateTime} << 32 | time.dwLowDateTime) / 10'000) - 11'644'473'600'000;
  }
  static std::int64_t state_since(const Resource& resource) { return to_ms(as<FILETIME>(of(resource, CLUSCTL_RESOURCE_GET_STATE_CHANGE_TIME).bytes)); }
  static std::uint64_t status_of(const Group& group) {
    return as<std::uint64_t>(value_in(of(group, CLUSCTL_GROUP_GET_RO_COMMON_PROPERTIES), "StatusInformation"));
  }
  DWORD drain_status(const char* name) const {
    return as<DWORD>(value_in(of(node(name), CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES), "NodeDrainStatus"));
  }

  Group web_;
  Resource app_;
};

TEST_F(HistoryControls, tell_since_when_a_resource_is_as_it_is) {
  const std::int64_t before = now_ms();
  ASSERT_EQ(OfflineClusterResource(app_.get()), kSuccess);
  const std::int64_t since = state_since(app_);
  EXPECT_GE(since, before);
  EXPECT_LE(since, now_ms());
  ASSERT_EQ(OfflineClusterResource(app_.get()), kSuccess);
  EXPECT_EQ(state_since(app_), since) << "nothing has changed";
  const std::int64_t making = now_ms();
  EXPECT_GE(state_since(new_resource(web_, "New")), making) << "since it was made";
}

TEST_F(HistoryControls, tell_when_a_group_has_moved_and_where_to) {
  const auto told = [&] { return as<CLUSCTL_GROUP_GET_LAST_MOVE_TIME_OUTPUT>(of(web_, CLUSCTL_GROUP_GET_LAST_MOVE_TIME).bytes); };
  const auto first = told();
  EXPECT_EQ(std::to_string(first.NodeId), id_of(node(owner(web_)))) << "it has been there since it was made";
  const std::string target = owner(web_) == "N3" ? "N2" : "N3";
  const std::int64_t before = now_ms() / 1'000;
  ASSERT_EQ(MoveClusterGroup(web_.get(), node(target).get()), kSuccess);
  const auto second = told();
  EXPECT_EQ(std::to_string(second.NodeId), id_of(node(target)));
  EXPECT_GE(second.GetTickCount64 + 2, first.GetTickCount64) << "two clocks tell it";
  const std::time_t at = static_cast<std::time_t>(before);
  const std::tm* utc = std::gmtime(&at);
  EXPECT_EQ(second.GetSystemTime.wYear, utc->tm_year + 1'900);
  EXPECT_EQ(second.GetSystemTime.wMonth, utc->tm_mon + 1);
  EXPECT_EQ(second.GetSystemTime.wDayOfWeek, utc->tm_wday);
  const int seconds = (second.GetSystemTime.wHour * 60 + second.GetSystemTime.wMinute) * 60 + second.GetSystemTime.wSecond;
  EXPECT_LT(((seconds - (utc->tm_hour * 60 + utc->tm_min) * 60 - utc->tm_sec) + 86'400) % 86'400, 60);
}

TEST_F(HistoryControls, tell_how_often_a_group_and_a_resource_may_still_fail) {
  const auto of_group = [&] { return as<GROUP_FAILURE_INFO_BUFFER>(of(web_, CLUSCTL_GROUP_GET_FAILURE_INFO).bytes); };
  const auto of_app = [&] { return as<RESOURCE_FAILURE_INFO_BUFFER>(of(app_, CLUSCTL_RESOURCE_GET_FAILURE_INFO).bytes); };
  set(app_, "RestartThreshold", 2);
  set(web_, "FailoverThreshold", 3);
  EXPECT_EQ(of_group().dwVersion, DWORD{GROUP_FAILURE_INFO_VERSION_1});
  EXPECT_EQ(of_group().Info.dwFailoverAttemptsRemaining, 3u);
  EXPECT_EQ(of_group().Info.dwFailoverPeriodRemaining, 6u) << "hours";
  EXPECT_EQ(of_app().dwVersion, DWORD{RESOURCE_FAILURE_INFO_VERSION_1});
  EXPECT_EQ(of_app().Info.dwRestartAttemptsRemaining, 2u);
  EXPECT_EQ(of_app().Info.dwRestartPeriodRemaining, 600u) << "seconds";
  ASSERT_EQ(FailClusterResource(app_.get()), kSuccess);
  EXPECT_EQ(of_app().Info.dwRestartAttemptsRemaining, 1u);
  EXPECT_EQ(of_group().Info.dwFailoverAttemptsRemaining, 3u);
  const char* const elsewhere = owner(web_) == "N1" ? "N2" : "N1";
  EXPECT_EQ(ClusterResourceControl(app_.get(), node(elsewhere).get(), CLUSCTL_RESOURCE_GET_FAILURE_INFO, nullptr, 0, nullptr, 0, nullptr),
            DWORD{ERROR_HOST_NODE_NOT_RESOURCE_OWNER});
}

TEST_F(HistoryControls, tell_the_last_error_of_a_resource) {
  const auto status = [&] { return as<std::uint64_t>(value_in(of(app_, CLUSCTL_RESOURCE_GET_RO_COMMON_PROPERTIES), "LastOperationStatusCode")); };
  EXPECT_EQ(status(), 0u);
  set(app_, "RestartAction", 0);
  ASSERT_EQ(FailClusterResource(app_.get()), kSuccess);
  ASSERT_EQ(state(app_), ClusterResourceFailed);
  EXPECT_NE(status(), 0u);
}

TEST_F(HistoryControls, tell_how_far_the_drain_of_a_node_is) {
  const std::string home = owner(web_);
  EXPECT_EQ(drain_status(home.c_str()), DWORD{NodeDrainStatusNotInitiated});
  ASSERT_EQ(PauseClusterNodeEx(node(home).get(), TRUE, 0, nullptr), kSuccess);
  EXPECT_EQ(drain_status(home.c_str()), DWORD{NodeDrainStatusCompleted});
  ASSERT_EQ(ResumeClusterNodeEx(node(home).get(), DoNotFailbackGroups, 0), kSuccess);
  EXPECT_EQ(drain_status(home.c_str()), DWORD{NodeDrainStatusNotInitiated});
  ASSERT_EQ(PauseClusterNode(node(home).get()), kSuccess);
  EXPECT_EQ(drain_status(home.c_str()), DWORD{NodeDrainStatusNotInitiated}) << "its groups stay";
}

TEST_F(HistoryControls, tell_of_a_drain_that_goes_on_and_of_one_that_fails) {
  configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 60000}})");
  cluster_ = nullptr, web_ = nullptr, app_ = nullptr;           // so that the configuration is read again
  cluster_ = open("C1");
  web_ = group("Web");
  const std::string home = owner(web_);
  EXPECT_EQ(status_of(web_), 0u);
  ASSERT_EQ(PauseClusterNodeEx(node(home).get(), TRUE, 0, nullptr), kPending);
  EXPECT_EQ(drain_status(home.c_str()), DWORD{NodeDrainStatusInProgress});
  EXPECT_EQ(status_of(web_), 0u) << "its move has begun";
  const Cluster other = create("C2", {"M1", "M2"});
  const Node only = open_node(other, "M1");
  set(Group(OpenClusterGroup(other.get(), wide("Cluster Group").c_str())), "LockedFromMoving", 1);
  ASSERT_EQ(PauseClusterNodeEx(only.get(), TRUE, CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR, nullptr), kSuccess);
  EXPECT_EQ(as<DWORD>(value_in(of(only, CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES), "NodeDrainStatus")), DWORD{NodeDrainStatusFailed});
}

TEST_F(HistoryControls, tell_what_a_group_waits_for) {
  set(web_, "LockedFromMoving", 1);
  EXPECT_EQ(status_of(web_), std::uint64_t{CLUSGRP_STATUS_LOCKED_MODE});
  const Group first = new_group("First"), second = new_group("Second");
  const Resource of_first = new_resource(first, "1"), of_second = new_resource(second, "2");
  ASSERT_EQ(AddClusterGroupDependency(second.get(), first.get()), kSuccess);
  EXPECT_EQ(status_of(second), 0u) << "it is not to start";
  ASSERT_EQ(OnlineClusterResource(of_second.get()), kPending);
  EXPECT_EQ(status_of(second), std::uint64_t{CLUSGRP_STATUS_WAITING_TO_START | CLUSGRP_STATUS_WAITING_FOR_DEPENDENCIES});
  ASSERT_EQ(OnlineClusterGroup(first.get(), nullptr), kSuccess);
  EXPECT_EQ(status_of(second), 0u);
}

TEST_F(HistoryControls, shut_a_cluster_down) {
  DWORD granted = 0;
  const Cluster reading(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, &granted));
  EXPECT_EQ(ClusterControl(reading.get(), nullptr, CLUSCTL_CLUSTER_SHUTDOWN, nullptr, 0, nullptr, 0, nullptr), DWORD{ERROR_ACCESS_DENIED});
  ASSERT_EQ(PauseClusterNode(node("N2").get()), kSuccess);
  EXPECT_EQ(of_cluster(CLUSCTL_CLUSTER_SHUTDOWN, "ignored").error, kSuccess);
  EXPECT_EQ(of_cluster(CLUSCTL_CLUSTER_GET_FQDN).error, DWORD{RPC_S_SERVER_UNAVAILABLE});
  auto faults = engine::Faults::open(config::system_environment(), "C1");
  ASSERT_TRUE(faults);
  for (const char* name : {"N1", "N2", "N3"}) EXPECT_TRUE(faults->bring_back(name)) << name << " was down";
  EXPECT_EQ(of_cluster(CLUSCTL_CLUSTER_GET_FQDN).error, kSuccess);
}

}  // namespace
}  // namespace clus::test
