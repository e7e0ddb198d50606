// Objects, walks over them, and dependencies.
#include "fixture.hpp"

namespace clus::test {
namespace {

using ResutilsObjects = ResutilsTest;

struct Visits {
  Names names;
  DWORD answer = ERROR_SUCCESS;

  static DWORD note(void* self, const std::string& name) {
    static_cast<Visits*>(self)->names.push_back(name);
    return static_cast<Visits*>(self)->answer;
  }
  static DWORD plain(HRESOURCE, HRESOURCE each, void* self) { return note(self, resource_name(each)); }
  static DWORD WINAPI as_stdcall(HRESOURCE, HRESOURCE each, void* self) { return note(self, resource_name(each)); }
  static DWORD extended(HCLUSTER, HRESOURCE, HRESOURCE each, void* self) { return note(self, resource_name(each)); }
  static DWORD deleting(HCLUSTER, HRESOURCE, HRESOURCE each, void*) { return DeleteClusterResource(each); }
  static DWORD group(HCLUSTER, HGROUP, HGROUP each, void* self) {
    CLUSGROUP_TYPE type{};
    EXPECT_CODE(ResUtilGetClusterGroupType(each, &type), 0);
    return note(self, std::to_string(type));
  }
  static DWORD node(HCLUSTER, HNODE each, CLUSTER_NODE_STATE state, void* self) {
    EXPECT_EQ(GetClusterNodeState(each), state);
    return note(self, std::to_string(state));
  }
  Names sorted() {
    std::sort(names.begin(), names.end());
    return std::exchange(names, {});
  }
};

TEST_F(ResutilsObjects, a_walk_skips_its_caller_filters_by_type_and_ends_when_told) {
  const Resource second = new_resource("B", "Own"), third = new_resource("C", "Own");
  Visits visits;
  const auto as_stdcall = reinterpret_cast<LPRESOURCE_CALLBACK>(reinterpret_cast<void*>(Visits::as_stdcall));
  for (const LPRESOURCE_CALLBACK callback : {Visits::plain, as_stdcall}) {
    ASSERT_OK(ResUtilEnumResources(app(), W("own"), callback, &visits));
    EXPECT_EQ(visits.sorted(), (Names{"B", "C"}));
  }
  ASSERT_OK(ResUtilEnumResourcesEx(cluster(), nullptr, nullptr, Visits::extended, &visits));
  EXPECT_EQ(visits.sorted().size(), listed(cluster_, CLUSTER_ENUM_RESOURCE).size());
  ASSERT_OK(ResUtilEnumResourcesEx(cluster(), nullptr, W("No such type"), Visits::extended, &visits));
  EXPECT_EQ(visits.sorted(), Names{});
  for (const auto& [answer, code] : {std::pair<DWORD, DWORD>(259, 0), {31, 31}}) {
    visits.answer = answer;
    EXPECT_CODE(ResUtilEnumResourcesEx(cluster(), nullptr, W("Own"), Visits::extended, &visits), code);
    EXPECT_EQ(visits.sorted().size(), 1U);
  }
  EXPECT_CODE(ResUtilEnumResourcesEx2(cluster(), app(), W("Own"), Visits::deleting, nullptr, GENERIC_READ), 5);
  EXPECT_CODE(ResUtilEnumResourcesEx2(cluster(), app(), W("Own"), Visits::deleting, nullptr, GENERIC_ALL), 0);
  EXPECT_CODE(ResUtilEnumResources(nullptr, nullptr, nullptr, nullptr), 87);
}

TEST_F(ResutilsObjects, groups_nodes_and_dependencies_are_walked) {
  depend_on_name();
  Visits visits;
  ASSERT_OK(ResUtilEnumGroups(cluster(), group_.get(), Visits::group, &visits));
  EXPECT_EQ(visits.sorted(), (Names{"1", "2"}));
  ASSERT_OK(ResUtilEnumGroupsEx(cluster(), nullptr, ClusGroupTypeAvailableStorage, Visits::group, &visits));
  EXPECT_EQ(visits.sorted(), Names{"2"});
  ASSERT_OK(PauseClusterNode(open_node(cluster_, "N2").get()));
  ASSERT_OK(ResUtilNodeEnum(cluster(), Visits::node, &visits));
  EXPECT_EQ(visits.sorted(), (Names{"0", "2"}));
  ASSERT_OK(ResUtilResourceDepEnum(name_.get(), CLUSTER_RESOURCE_ENUM_PROVIDES, Visits::extended, &visits));
  EXPECT_EQ(visits.sorted(), Names{"App"});
  EXPECT_CODE(ResUtilResourceDepEnum(app(), CLUSTER_RESOURCE_ENUM_NODES, Visits::extended, &visits), 87);
}

TEST_F(ResutilsObjects, only_two_forms_find_a_dependency_of_a_dependency) {
  depend_on_name();
  const LPCWSTR name = W("network name"), address = W("IP Address");
  CLUS_RESOURCE_CLASS_INFO network = {};
  network.rc = CLUS_RESCLASS_NETWORK;
  EXPECT_EQ(taken(ResUtilGetResourceDependency(app(), name)), "Name");
  EXPECT_EQ(taken(ResUtilGetResourceNameDependency(W("App"), name)), "Name");
  EXPECT_EQ(taken(ResUtilGetResourceDependencyByName(cluster(), app(), address, TRUE)), "Address");
  EXPECT_EQ(taken(ResUtilGetResourceDependencyByClass(cluster(), app(), &network, TRUE)), "Address");
  EXPECT_FAILS(ResUtilGetResourceDependency(app(), address), 259);
  EXPECT_FAILS(ResUtilGetResourceNameDependency(W("App"), address), 259);
  EXPECT_FAILS(ResUtilGetResourceDependencyByName(cluster(), app(), address, FALSE), 259);
  EXPECT_FAILS(ResUtilGetResourceDependencyByName(cluster(), app(), W("Name"), TRUE), 259);
  EXPECT_FAILS(ResUtilGetResourceDependencyByClass(cluster(), app(), &network, FALSE), 259);
  EXPECT_FAILS(ResUtilGetResourceNameDependency(W("Absent"), name), 5007);
  EXPECT_FAILS(ResUtilGetResourceDependency(nullptr, name), 6);
  for (const HRESOURCE found : {ResUtilGetResourceDependencyEx(app(), name, GENERIC_READ),
                                ResUtilGetResourceNameDependencyEx(W("App"), name, GENERIC_READ),
                                ResUtilGetResourceDependencyByNameEx(cluster(), app(), name, FALSE, GENERIC_READ),
                                ResUtilGetResourceDependencyByClassEx(cluster(), app(), &network, TRUE, GENERIC_READ)})
    EXPECT_CODE(SetClusterResourceName(Resource(found).get(), W("Other")), 5);
}

TEST_F(ResutilsObjects, an_address_and_a_drive_are_counted_with_their_terminators) {
  depend_on_name();
  WCHAR first[32], second[32], third[64];
  DWORD cch[] = {9, 32, 64};
  const auto read_address = [&](HRESOURCE of) {
    return ResUtilGetResourceDependentIPAddressProps(of, first, cch, second, cch + 1, third, cch + 2);
  };
  EXPECT_CODE(read_address(app()), 259);
  EXPECT_CODE(read_address(name_.get()), 234);
  EXPECT_EQ(cch[0], 10U);
  ASSERT_OK(read_address(name_.get()));
  EXPECT_EQ(narrow(first) + '/' + narrow(second), "192.0.2.7/255.255.255.0");

  EXPECT_CODE(ResUtilFindDependentDiskResourceDriveLetter(cluster(), app(), first, cch), 259);
  const Resource disk = open_resource("Cluster Disk 1");
  CLUS_STORAGE_SET_DRIVELETTER letter = {1, 1U << 4U};
  ASSERT_OK(ClusterResourceControl(disk.get(), nullptr, CLUSCTL_RESOURCE_STORAGE_SET_DRIVELETTER, &letter,
                                   sizeof letter, nullptr, 0, nullptr));
  ASSERT_OK(ChangeClusterResourceGroup(disk.get(), group_.get()));
  ASSERT_OK(AddClusterResourceDependency(app(), disk.get()));
  cch[0] = 2;
  EXPECT_CODE(ResUtilFindDependentDiskResourceDriveLetter(cluster(), app(), first, cch), 234);
  ASSERT_OK(ResUtilFindDependentDiskResourceDriveLetter(cluster(), app(), first, cch));
  EXPECT_EQ(narrow(first) + std::to_string(cch[0]), "E:3");
  letter.DriveLetterMask = 0;
  ASSERT_OK(ClusterResourceControl(disk.get(), nullptr, CLUSCTL_RESOURCE_STORAGE_SET_DRIVELETTER, &letter,
                                   sizeof letter, nullptr, 0, nullptr));
  WCHAR device[32];
  DWORD cch_device = 32;
  ASSERT_OK(ResUtilFindDependentDiskResourceDriveLetter(cluster(), app(), device, &cch_device));
  EXPECT_TRUE(narrow(device).starts_with("Disk") && narrow(device).ends_with("Partition1")) << narrow(device);
}

TEST_F(ResutilsObjects, are_compared_by_name_type_and_class) {
  const Resource disk = open_resource("Cluster Disk 1");
  HRESOURCE resource = nullptr;
  ASSERT_OK(ResUtilDupResource(app(), &resource));
  EXPECT_TRUE(resource != app() && ResUtilResourcesEqual(app(), Resource(resource).get()));
  EXPECT_FALSE(ResUtilResourcesEqual(app(), disk.get()));
  EXPECT_FAILS(ResUtilResourcesEqual(app(), nullptr), 6);
  EXPECT_TRUE(ResUtilResourceTypesEqual(W("OWN"), app()));
  EXPECT_FALSE(ResUtilResourceTypesEqual(W("Shown"), app()));
  CLUS_RESOURCE_CLASS_INFO storage = {};
  storage.rc = CLUS_RESCLASS_STORAGE;
  storage.SubClass = CLUS_RESSUBCLASS_SHARED;
  EXPECT_TRUE(ResUtilIsResourceClassEqual(&storage, disk.get()));
  EXPECT_FALSE(ResUtilIsResourceClassEqual(&storage, app()));

  HGROUP group = nullptr;
  BOOL equal = FALSE;
  ASSERT_OK(ResUtilDupGroup(group_.get(), &group));
  ASSERT_OK(ResUtilGroupsEqual(group_.get(), Group(group).get(), &equal));
  EXPECT_TRUE(equal);
  const Group core(ResUtilGetCoreGroup(cluster()));
  ASSERT_OK(ResUtilGroupsEqual(group_.get(), core.get(), &equal));
  EXPECT_FALSE(equal);
  ASSERT_OK(ResUtilGroupsEqual(Group(OpenClusterGroup(cluster(), W("Cluster Group"))).get(), core.get(), &equal));
  EXPECT_TRUE(equal);
  DWORD cch = 0;
  EXPECT_CODE(ResUtilGetResourceName(app(), nullptr, &cch), 234);
  EXPECT_EQ(cch, 4U);
}

TEST_F(ResutilsObjects, a_cluster_tells_its_core_its_roles_and_its_id) {
  HRESOURCE name = nullptr, address = app(), quorum = app();
  ASSERT_OK(ResUtilGetCoreClusterResources(cluster(), &name, &address, &quorum));
  EXPECT_EQ(taken(name) + taken(quorum), "Cluster Name(none)");
  EXPECT_EQ(address, nullptr);
  ASSERT_OK(SetClusterQuorumResource(open_resource("Cluster Disk 1").get(), nullptr, CLUS_HYBRID_QUORUM));
  ASSERT_OK(ResUtilGetCoreClusterResourcesEx(cluster(), nullptr, &quorum, GENERIC_READ));
  EXPECT_EQ(taken(quorum), "Cluster Disk 1");

  EXPECT_EQ(ResUtilGetClusterRoleState(cluster(), ClusterRoleGenericService), ClusterRoleUnclustered);
  const Resource service = new_resource("Service", "Generic Service");
  EXPECT_EQ(ResUtilGetClusterRoleState(cluster(), ClusterRoleGenericService), ClusterRoleClustered);
  EXPECT_EQ(ResUtilGetClusterRoleState(cluster(), ClusterRoleISCSITargetServer), ClusterRoleUnclustered);
  EXPECT_EQ(ResUtilGetClusterRoleState(nullptr, ClusterRoleGenericService), ClusterRoleUnknown);

  GUID id = {};
  ASSERT_OK(ResUtilGetClusterId(cluster(), &id));
  const std::string expected =
      taken(ResUtilGetSzValue(Key(GetClusterKey(cluster(), KEY_READ)).get(), W("ClusterInstanceID")));
  EXPECT_EQ(id.Data1, std::stoul(expected, nullptr, 16));
  EXPECT_EQ(id.Data4[7], std::stoul(expected.substr(34), nullptr, 16));
}

TEST_F(ResutilsObjects, an_environment_has_the_network_name_once) {
  EXPECT_FAILS(ResUtilGetEnvironmentWithNetName(app()), 5002);
  depend_on_name();
  const std::string other = "Other";
  set_variable("_CLUSTER_NETWORK_NAME_", &other);
  void* const block = ResUtilGetEnvironmentWithNetName(app());
  set_variable("_CLUSTER_NETWORK_NAME_", nullptr);
  ASSERT_NE(block, nullptr);
  std::set<std::string> entries;
  for (auto* entry = static_cast<LPCWSTR>(block); *entry; entry += Text(entry).size() + 1)
    entries.insert(narrow(entry));
  EXPECT_TRUE(entries.contains("_CLUSTER_NETWORK_NAME_=Web") && entries.contains("_CLUSTER_NETWORK_HOSTNAME_=Web"));
  EXPECT_FALSE(entries.contains("_CLUSTER_NETWORK_NAME_=Other"));
  EXPECT_TRUE(entries.contains("CLUSAPI_STATE_DIR=" + utf8(folder_.path())));
  EXPECT_CODE(ResUtilFreeEnvironment(block), 0);
}

}  // namespace
}  // namespace clus::test
