#include "world.hpp"

namespace clus::test {

void World::set_up() {
  Request request("C1", {"N1", "N2", "N3"}, {{"10.0.0.10", 24}});
  cluster_ = create(request);
  ASSERT_NE(cluster_, nullptr) << GetLastError();
}

HCLUSTER World::reader() { return keep(OpenClusterEx(wide("C1").c_str(), GENERIC_READ, nullptr)); }

HGROUP World::group(std::string_view name) { return keep(CreateClusterGroup(cluster(), wide(name).c_str())); }

HGROUP World::gone_group() {
  const HGROUP group = this->group("Gone");
  EXPECT_EQ(DeleteClusterGroup(group), kSuccess);
  return group;
}

HGROUPSET World::set(std::string_view name) { return keep(CreateClusterGroupSet(cluster(), wide(name).c_str())); }

HGROUPSET World::filled_set(std::string_view name) {
  const HGROUPSET set = this->set(name);
  EXPECT_EQ(ClusterAddGroupToGroupSet(set, group("In " + std::string(name))), kSuccess);
  return set;
}

HGROUPSET World::gone_set() {
  const HGROUPSET set = this->set("Gone");
  EXPECT_EQ(DeleteClusterGroupSet(set), kSuccess);
  return set;
}

HGROUPSET World::global_set(std::string_view name) {
  const HGROUPSET set = filled_set(name);
  std::string input = list({number("IsGlobal", 1)});
  EXPECT_EQ(ClusterGroupSetControl(set, nullptr, CLUSCTL_GROUPSET_SET_COMMON_PROPERTIES, input.data(),
                                   static_cast<DWORD>(input.size()), nullptr, 0, nullptr),
            kSuccess);
  return set;
}

HRESOURCE World::resource(HGROUP group, std::string_view name, std::string_view type) {
  return keep(create_resource(group, name, type));
}

HRESOURCE World::online(std::string_view name) {
  const HRESOURCE resource = this->resource(group("Of " + std::string(name)), name);
  EXPECT_EQ(OnlineClusterResource(resource), kSuccess);
  return resource;
}

HRESOURCE World::failed(std::string_view name) {
  const HRESOURCE resource = online(name);
  set_number(resource, "RestartAction", 0);
  EXPECT_EQ(FailClusterResource(resource), kSuccess);
  return resource;
}

HRESOURCE World::gone_resource() {
  const HRESOURCE resource = this->resource(group("Left"), "Gone");
  EXPECT_EQ(DeleteClusterResource(resource), kSuccess);
  return resource;
}

HRESOURCE World::volume() {
  EXPECT_EQ(AddResourceToClusterSharedVolumes(disk()), kSuccess);
  return disk();
}

HRESOURCE World::witness() {
  EXPECT_EQ(SetClusterQuorumResource(disk(), nullptr, CLUS_HYBRID_QUORUM), kSuccess);
  return disk();
}

HGROUP World::locked_group() {
  const HRESOURCE app = online("Locked");
  EXPECT_NE(app, nullptr);
  const HGROUP group = open_group("Of Locked");
  set_number(group, "LockedFromMoving", 1);
  return group;
}

void World::rule(std::string_view name, CLUS_AFFINITY_RULE_TYPE type, const std::vector<HGROUP>& groups) {
  EXPECT_EQ(ClusterCreateAffinityRule(cluster(), wide(name).c_str(), type), kSuccess);
  for (const HGROUP group : groups)
    EXPECT_EQ(ClusterAddGroupToAffinityRule(cluster(), wide(name).c_str(), group), kSuccess);
}

HCHANGE World::port(DWORD filter) { return keep(CreateClusterNotifyPort(kNoPort, cluster(), filter, 1)); }

void World::again(std::string_view configuration) {
  kept_.clear();
  cluster_.reset();
  configure(configuration);
  cluster_ = open("C1");
  EXPECT_NE(cluster_, nullptr);
}

void World::slow_down() { again(R"({"timeouts": {"online_ms": 3600000, "offline_ms": 3600000}})"); }

DWORD World::same(const std::vector<DWORD>& codes) {
  for (const DWORD code : codes)
    if (code != codes.front()) return code;
  return codes.front();
}

DWORD World::control(HRESOURCE resource, DWORD code, std::string input) {
  std::string output(65'536, '\0');
  DWORD bytes = 0;
  return ClusterResourceControl(resource, nullptr, code, input.empty() ? nullptr : input.data(),
                                static_cast<DWORD>(input.size()), output.data(), static_cast<DWORD>(output.size()),
                                &bytes);
}

DWORD World::control(HGROUP group, DWORD code, std::string input) {
  std::string output(65'536, '\0');
  DWORD bytes = 0;
  return ClusterGroupControl(group, nullptr, code, input.empty() ? nullptr : input.data(),
                             static_cast<DWORD>(input.size()), output.data(), static_cast<DWORD>(output.size()),
                             &bytes);
}

void World::set_number(HGROUP group, std::string_view name, DWORD value) {
  RunningTest::set_number(GetClusterGroupKey(group, KEY_ALL_ACCESS), name, value);
}
void World::set_number(HRESOURCE resource, std::string_view name, DWORD value) {
  RunningTest::set_number(GetClusterResourceKey(resource, KEY_ALL_ACCESS), name, value);
}

}  // namespace clus::test
