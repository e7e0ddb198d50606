#pragma once
// Groups and resources that run on virtual nodes.
#include "cluster_fixture.hpp"
#include "engine/faults.hpp"

namespace clus::test {

inline constexpr DWORD kPending = ERROR_IO_PENDING;
inline constexpr DWORD kSharingPaused = 70, kInvalidTargetHandle = 114;   // ERROR_SHARING_PAUSED, ERROR_INVALID_TARGET_HANDLE

// Of a control code.
struct Answer {
  DWORD error;
  std::string bytes;
};

// A cluster C1 of three nodes. Resources come online and go offline at once unless a test configures something else before.
class RunningTest : public ClusterTest {
 protected:
  RunningTest() { configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 0}})"); }

  // A stop stays pending for as long as the test looks at it. FailClusterResource ends it.
  void hold_stops() { configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 170000}})"); }
  void hold_starts() { configure(R"({"timeouts": {"online_ms": 170000, "offline_ms": 0}})"); }

  void make() {
    cluster_ = create("C1", {"N1", "N2", "N3"});
    ASSERT_NE(cluster_, nullptr) << GetLastError();
  }
  Group new_group(std::string_view name) {
    Group group(CreateClusterGroup(cluster_.get(), wide(name).c_str()));
    EXPECT_NE(group, nullptr) << GetLastError();
    return group;
  }
  Resource new_resource(const Group& group, std::string_view name, std::string_view type = "Generic Application") {
    Resource resource(create_resource(group.get(), name, type));
    EXPECT_NE(resource, nullptr) << GetLastError();
    return resource;
  }
  Node node(std::string_view name) const { return open_node(cluster_, name); }

  static CLUSTER_GROUP_STATE state(const Group& group) { return GetClusterGroupState(group.get(), nullptr, nullptr); }
  static std::string owner(const Group& group) {
    WCHAR name[64];
    DWORD size = 64;
    return GetClusterGroupState(group.get(), name, &size) == ClusterGroupStateUnknown ? "?" : narrow(name);
  }
  static CLUSTER_RESOURCE_STATE state(const Resource& resource) {
    return GetClusterResourceState(resource.get(), nullptr, nullptr, nullptr, nullptr);
  }
  static std::string group_of(const Resource& resource) {
    WCHAR name[300];
    DWORD size = 300;
    return GetClusterResourceState(resource.get(), nullptr, nullptr, name, &size) == ClusterResourceStateUnknown
               ? "?" : narrow(name);
  }
  // A number among the common properties of an object, as the registry has it.
  static void set_number(HKEY key, std::string_view name, DWORD number) {
    const Key owned(key);
    ASSERT_NE(key, nullptr) << GetLastError();
    EXPECT_EQ(ClusterRegSetValue(key, wide(name).c_str(), REG_DWORD, reinterpret_cast<const BYTE*>(&number), 4), LONG{0});
  }
  static void set(const Group& group, std::string_view name, DWORD number) {
    set_number(GetClusterGroupKey(group.get(), KEY_ALL_ACCESS), name, number);
  }
  static void set(const Resource& resource, std::string_view name, DWORD number) {
    set_number(GetClusterResourceKey(resource.get(), KEY_ALL_ACCESS), name, number);
  }

  static Result<engine::Faults> faults(const std::string& cluster = "C1") {
    return engine::Faults::open(config::system_environment(), cluster);
  }
  static void lose(const std::string& node) { EXPECT_TRUE(faults()->lose(node)) << node; }

  Cluster cluster_;
};

}  // namespace clus::test
