// Resources made, deleted, brought online and offline, failed, restarted, handed to another group.
#include "../running_fixture.hpp"

namespace clus::test {
namespace {

class ResourceOperation : public RunningTest {
 protected:
  void make_web() {
    make();
    web_ = new_group("Web");
  }
  // `resource` needs `provider`.
  static void depend(const Resource& resource, const Resource& provider) {
    EXPECT_EQ(AddClusterResourceDependency(resource.get(), provider.get()), kSuccess);
  }
  Group web_;
};

// ---- making and deleting ------------------------------------------------------------------------------------------------

TEST_F(ResourceOperation, new_resource_is_offline_in_its_group) {
  make_web();
  const Resource app = new_resource(web_, "App", "generic APPLICATION");
  EXPECT_EQ(state(app), ClusterResourceOffline);
  EXPECT_EQ(group_of(app), "Web");
  const Key key(GetClusterResourceKey(app.get(), KEY_READ));
  WCHAR type[64];
  DWORD size = sizeof type;
  ASSERT_EQ(ClusterRegQueryValue(key.get(), wide("Type").c_str(), nullptr, reinterpret_cast<BYTE*>(type), &size), LONG{0});
  EXPECT_EQ(narrow(type), "Generic Application");
}

TEST_F(ResourceOperation, what_cannot_be_made) {
  make_web();
  const Resource app = new_resource(web_, "App");
  const auto refusal = [&](HGROUP group, const char* name, const char* type, DWORD flags = 0) {
    EXPECT_EQ(CreateClusterResource(group, wide(name).c_str(), wide(type).c_str(), flags), nullptr);
    return GetLastError();
  };
  EXPECT_EQ(refusal(web_.get(), "APP", "Generic Service"), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
  EXPECT_EQ(refusal(web_.get(), "X", "No Such Type"), DWORD{ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND});
  EXPECT_EQ(refusal(web_.get(), "X", ""), DWORD{ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND});
  EXPECT_EQ(refusal(web_.get(), "X", "Generic Service\\Parameters"), DWORD{ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND});
  EXPECT_EQ(refusal(web_.get(), "", "Generic Service"), DWORD{ERROR_INVALID_NAME});
  EXPECT_EQ(refusal(web_.get(), "X", "Generic Service", 2), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(refusal(nullptr, "X", "Generic Service"), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(CreateClusterResourceEx(web_.get(), nullptr, wide("Generic Service").c_str(), 0, nullptr), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_INVALID_PARAMETER});
  const Group reader(OpenClusterGroupEx(cluster_.get(), wide("Web").c_str(), GENERIC_READ, nullptr));
  EXPECT_EQ(refusal(reader.get(), "X", "Generic Service"), DWORD{ERROR_ACCESS_DENIED});
  const Group gone = new_group("Gone");
  ASSERT_EQ(DeleteClusterGroup(gone.get()), kSuccess);
  EXPECT_EQ(refusal(gone.get(), "X", "Generic Service"), DWORD{ERROR_GROUP_NOT_FOUND});
}

TEST_F(ResourceOperation, is_deleted_when_it_is_offline_and_nothing_needs_it) {
  make_web();
  const Resource app = new_resource(web_, "App"), disk = new_resource(web_, "Disk");
  depend(app, disk);
  EXPECT_EQ(DeleteClusterResource(disk.get()), DWORD{ERROR_DEPENDENT_RESOURCE_EXISTS});
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(DeleteClusterResource(app.get()), DWORD{ERROR_INVALID_STATE});
  ASSERT_EQ(OfflineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(DeleteClusterResource(app.get()), kSuccess);
  EXPECT_EQ(DeleteClusterResource(app.get()), DWORD{ERROR_RESOURCE_NOT_AVAILABLE});
  EXPECT_EQ(GetClusterResourceKey(app.get(), KEY_READ), nullptr);
  EXPECT_EQ(GetLastError(), DWORD{ERROR_RESOURCE_NOT_AVAILABLE});
  ASSERT_EQ(OfflineClusterResource(disk.get()), kSuccess);
  EXPECT_EQ(DeleteClusterResourceEx(disk.get(), wide("not needed").c_str()), kSuccess);
  EXPECT_EQ(DeleteClusterGroup(web_.get()), kSuccess) << "it is empty now";
}

TEST_F(ResourceOperation, of_the_cluster_itself_is_not_deleted) {
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
  cluster_ = create(request);
  const Resource name(OpenClusterResource(cluster_.get(), wide("Cluster Name").c_str()));
  ASSERT_EQ(OfflineClusterResource(name.get()), kSuccess);
  EXPECT_EQ(DeleteClusterResource(name.get()), DWORD{ERROR_CORE_RESOURCE});
}

// ---- online and offline ---------------------------------------------------------------------------------------------------

TEST_F(ResourceOperation, comes_online_with_what_it_needs) {
  make_web();
  const Resource app = new_resource(web_, "App"), disk = new_resource(web_, "Disk"), other = new_resource(web_, "Other");
  depend(app, disk);
  EXPECT_EQ(OnlineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceOnline);
  EXPECT_EQ(state(disk), ClusterResourceOnline);
  EXPECT_EQ(state(other), ClusterResourceOffline);
  EXPECT_EQ(state(web_), ClusterGroupPartialOnline);
}

TEST_F(ResourceOperation, goes_offline_with_what_needs_it_and_comes_back_alone) {
  make_web();
  const Resource app = new_resource(web_, "App"), disk = new_resource(web_, "Disk");
  depend(app, disk);
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(OfflineClusterResource(disk.get()), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceOffline);
  EXPECT_EQ(OnlineClusterResource(disk.get()), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceOffline);
}

TEST_F(ResourceOperation, is_pending_for_its_time) {
  configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 0},
                "scenario": {"resources": {"Slow": {"online_ms": 60, "offline_ms": 60}}}})");
  make_web();
  const Resource slow = new_resource(web_, "Slow");
  EXPECT_EQ(OnlineClusterResourceEx(slow.get(), 0, nullptr, 0), kPending);
  EXPECT_TRUE(wait_until([&] { return state(slow) == ClusterResourceOnline; }));
  EXPECT_EQ(OfflineClusterResourceEx(slow.get(), 0, nullptr, 0), kPending);
  EXPECT_TRUE(wait_until([&] { return state(slow) == ClusterResourceOffline; }));
}

TEST_F(ResourceOperation, wish_that_does_not_last_ends_with_its_node) {
  make_web();
  const Resource app = new_resource(web_, "App"), other = new_resource(web_, "Other");
  EXPECT_EQ(OnlineClusterResourceEx(app.get(), CLUSAPI_RESOURCE_ONLINE_DO_NOT_UPDATE_PERSISTENT_STATE, nullptr, 0), kSuccess);
  ASSERT_EQ(OnlineClusterResource(other.get()), kSuccess);
  EXPECT_EQ(OfflineClusterResourceEx(other.get(), CLUSAPI_RESOURCE_OFFLINE_DO_NOT_UPDATE_PERSISTENT_STATE, nullptr, 0), kSuccess);
  ASSERT_EQ(MoveClusterGroup(web_.get(), node("N2").get()), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceOnline) << "a move brings back what there was";
  EXPECT_EQ(state(other), ClusterResourceOffline);
  lose("N2");
  EXPECT_EQ(state(app), ClusterResourceOffline);
  EXPECT_EQ(state(other), ClusterResourceOnline);
}

TEST_F(ResourceOperation, persistent_state_is_what_it_begins_with_and_no_command) {
  make_web();
  const Resource app = new_resource(web_, "App");
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  set(app, "PersistentState", 0);
  set(web_, "FailoverPeriod", 3);
  EXPECT_EQ(state(app), ClusterResourceOnline);
  lose(owner(web_));
  EXPECT_EQ(state(app), ClusterResourceOffline);
}

TEST_F(ResourceOperation, that_nobody_looks_at_goes_on_all_the_same) {
  configure(R"({"timeouts": {"online_ms": 200, "offline_ms": 0}})");
  make_web();
  const Resource first = new_resource(web_, "A"), second = new_resource(web_, "B"), third = new_resource(web_, "C");
  ASSERT_EQ(AddClusterResourceDependency(second.get(), first.get()), kSuccess);
  ASSERT_EQ(AddClusterResourceDependency(third.get(), second.get()), kSuccess);
  EXPECT_EQ(OnlineClusterGroup(web_.get(), nullptr), kPending);
  std::this_thread::sleep_for(std::chrono::milliseconds(620));
  EXPECT_EQ(state(third), ClusterResourceOnline) << "the first look finds what three times 200 ms make";
}

TEST_F(ResourceOperation, is_not_restarted_on_a_paused_node) {
  make_web();
  const Resource app = new_resource(web_, "App");
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  ASSERT_EQ(PauseClusterNode(node(owner(web_)).get()), kSuccess);
  EXPECT_EQ(RestartClusterResource(app.get(), 0), kSharingPaused);
  EXPECT_EQ(state(app), ClusterResourceOnline);
}

TEST_F(ResourceOperation, starts_once_a_node_may_run_it) {
  make_web();
  const Resource app = new_resource(web_, "App");
  const std::string home = owner(web_);
  ASSERT_EQ(RemoveClusterResourceNode(app.get(), node(home).get()), kSuccess);
  EXPECT_EQ(OnlineClusterGroup(web_.get(), nullptr), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceOnline);
  EXPECT_NE(owner(web_), home);
}

// ---- failure --------------------------------------------------------------------------------------------------------------

TEST_F(ResourceOperation, that_fails_is_restarted_where_it_is) {
  make_web();
  const Resource app = new_resource(web_, "App");
  set(app, "RestartDelay", 60);
  EXPECT_EQ(FailClusterResource(app.get()), DWORD{ERROR_INVALID_STATE});
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(FailClusterResource(app.get()), kSuccess);
  EXPECT_TRUE(wait_until([&] { return state(app) == ClusterResourceOnline; }));
  EXPECT_EQ(owner(web_), "N1");
}

TEST_F(ResourceOperation, that_fails_is_failed_until_its_restart) {
  make_web();
  const Resource app = new_resource(web_, "App");
  set(app, "RestartDelay", 170000);
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(FailClusterResource(app.get()), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceFailed);
}

TEST_F(ResourceOperation, that_fails_too_often_takes_its_group_elsewhere) {
  make_web();
  const Resource app = new_resource(web_, "App");
  set(app, "RestartThreshold", 0);
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(FailClusterResourceEx(app.get(), wide("to see").c_str()), kSuccess);
  EXPECT_NE(owner(web_), "N1");
  EXPECT_EQ(state(app), ClusterResourceOnline);
}

TEST_F(ResourceOperation, that_is_not_to_be_restarted_stays_failed_until_it_is_taken_offline) {
  make_web();
  const Resource app = new_resource(web_, "App");
  set(app, "RestartAction", 0);
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  ASSERT_EQ(FailClusterResource(app.get()), kSuccess);
  EXPECT_EQ(state(web_), ClusterGroupFailed);
  EXPECT_EQ(OfflineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(state(app), ClusterResourceOffline);
}

TEST_F(ResourceOperation, restarts_with_what_needs_it) {
  hold_stops();
  make_web();
  const Resource app = new_resource(web_, "App"), disk = new_resource(web_, "Disk");
  depend(app, disk);
  EXPECT_EQ(RestartClusterResource(disk.get(), 0), kSuccess);
  EXPECT_EQ(state(disk), ClusterResourceOffline) << "its persistent state";
  ASSERT_EQ(OnlineClusterResource(app.get()), kSuccess);
  EXPECT_EQ(RestartClusterResourceEx(disk.get(), 0, nullptr), kPending);
  EXPECT_EQ(state(app), ClusterResourceOfflinePending);
  EXPECT_EQ(state(disk), ClusterResourceOnline);
  ASSERT_EQ(FailClusterResource(app.get()), kSuccess);
  EXPECT_EQ(state(disk), ClusterResourceOfflinePending);
  ASSERT_EQ(FailClusterResource(disk.get()), kSuccess);
  EXPECT_TRUE(wait_until([&] { return state(app) == ClusterResourceOnline; }));
  EXPECT_EQ(state(disk), ClusterResourceOnline);
}

TEST_F(ResourceOperation, of_the_name_takes_a_new_name_when_it_comes_online) {
  Request request("C1", {"N1"}, {{"10.0.0.10", 24}});
  cluster_ = create(request);
  ASSERT_EQ(SetClusterName(cluster_.get(), wide("C9").c_str()), DWORD{ERROR_RESOURCE_PROPERTIES_STORED});
  EXPECT_EQ(name_of(cluster_), "C1");
  const Resource name(OpenClusterResource(cluster_.get(), wide("Cluster Name").c_str()));
  ASSERT_EQ(OfflineClusterResource(name.get()), kSuccess);
  EXPECT_EQ(name_of(cluster_), "C1");
  ASSERT_EQ(OnlineClusterResource(name.get()), kSuccess);
  EXPECT_EQ(name_of(cluster_), "C9");
  EXPECT_NE(open("C9"), nullptr);
  EXPECT_EQ(open("C1"), nullptr);
  EXPECT_NE(create("C1", {"N2"}), nullptr) << "the old name is free";
}

// ---- to another group -------------------------------------------------------------------------------------------------------

TEST_F(ResourceOperation, goes_to_another_group_with_all_that_hangs_on_it) {
  make_web();
  const Group files = new_group("Files");
  const Resource app = new_resource(web_, "App"), disk = new_resource(web_, "Disk"), lone = new_resource(web_, "Lone");
  depend(app, disk);
  ASSERT_EQ(OnlineClusterGroup(web_.get(), nullptr), kSuccess);
  EXPECT_EQ(ChangeClusterResourceGroup(disk.get(), files.get()), kSuccess);
  EXPECT_EQ(group_of(app), "Files");
  EXPECT_EQ(group_of(disk), "Files");
  EXPECT_EQ(group_of(lone), "Web");
  EXPECT_EQ(state(app), ClusterResourceOnline);
  EXPECT_EQ(state(files), ClusterGroupOnline);
  EXPECT_EQ(ChangeClusterResourceGroupEx(disk.get(), files.get(), 0), DWORD{ERROR_ALREADY_EXISTS}) << "it is there";
}

TEST_F(ResourceOperation, does_not_go_to_a_group_elsewhere) {
  make_web();
  const Group files = new_group("Files");
  const Resource app = new_resource(web_, "App");
  ASSERT_EQ(MoveClusterGroup(files.get(), node("N2").get()), kSuccess);
  EXPECT_EQ(ChangeClusterResourceGroup(app.get(), files.get()), DWORD{ERROR_HOST_NODE_NOT_GROUP_OWNER});
  EXPECT_EQ(ChangeClusterResourceGroupEx2(app.get(), files.get(), 2, nullptr), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(ChangeClusterResourceGroup(app.get(), nullptr), DWORD{ERROR_INVALID_HANDLE});
  EXPECT_EQ(group_of(app), "Web");
}

TEST_F(ResourceOperation, wrong_and_read_only_handles_are_refused) {
  make_web();
  const Resource app = new_resource(web_, "App");
  const Resource reader(OpenClusterResourceEx(cluster_.get(), wide("App").c_str(), GENERIC_READ, nullptr));
  using Call = DWORD (*)(HRESOURCE);
  const Call calls[] = {
      [](HRESOURCE each) { return DeleteClusterResource(each); },
      [](HRESOURCE each) { return OnlineClusterResource(each); },
      [](HRESOURCE each) { return OnlineClusterResourceEx2(each, 0, nullptr, 0, nullptr); },
      [](HRESOURCE each) { return OfflineClusterResource(each); },
      [](HRESOURCE each) { return OfflineClusterResourceEx2(each, 0, nullptr, 0, nullptr); },
      [](HRESOURCE each) { return FailClusterResource(each); },
      [](HRESOURCE each) { return RestartClusterResource(each, 0); },
  };
  HRESOURCE closed = OpenClusterResource(cluster_.get(), wide("App").c_str());
  CloseClusterResource(closed);
  for (const Call call : calls) {
    EXPECT_EQ(call(nullptr), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(call(closed), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(call(reinterpret_cast<HRESOURCE>(web_.get())), DWORD{ERROR_INVALID_HANDLE});
    EXPECT_EQ(call(reader.get()), DWORD{ERROR_ACCESS_DENIED});
  }
  EXPECT_EQ(OnlineClusterResourceEx(app.get(), 0x40, nullptr, 0), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(OfflineClusterResourceEx(app.get(), 0x80, nullptr, 0), DWORD{ERROR_INVALID_PARAMETER});
  EXPECT_EQ(state(app), ClusterResourceOffline);
}

}  // namespace
}  // namespace clus::test
