// The methods that build and configure a cluster.
#include "cim/provider/method_call.hpp"
#include "cim/xml.hpp"
#include "lab.hpp"

namespace clus::cim {
namespace {

constexpr char kLab[] = "MSCluster_Cluster='LAB'";

Texts names_in(const Value& instances) {
  Texts names;
  for (const InstancePtr& each : std::get<Instances>(instances))
    names.push_back(std::get<std::string>(each->get("Name")));
  return names;
}

TEST(Methods, EachOfTheTableHasOneBody) {
  std::multiset<std::string> declared, performed;
  for (const ClassPtr& type : all_classes())
    for (const Method& each : type->methods) declared.insert(type->name + '.' + each.name);
  for (const auto bodies : {object_methods(), creation_methods(), placement_methods(), cluster_methods(),
                            control_methods(), storage_methods(), fault_domain_methods()})
    for (const MethodBody& each : bodies) performed.insert("MSCluster_" + std::string(each.name));
  EXPECT_EQ(declared, performed);
}

TEST_F(Lab, AComputerHasTheNamespaceWithTheFeatureAndCreatesItsCluster) {
  request("computer set", R"({"name": "M1", "feature": "Missing"})");
  EXPECT_FALSE(has_namespace({"M1"}));
  request("computer set", R"({"name": "M1", "feature": "Installed"})");
  EXPECT_EQ(paths("SELECT * FROM __NAMESPACE", {"M1"}).size(), 1U);
  const auto on_m1 = [](const char* path, const char* method, const NamedValues& arguments) {
    invoke_method({"M1"}, parse_path(path), method, arguments);
  };
  on_m1("MSCluster_Cluster", "CreateCluster",
        {{"ClusterName", "TWO"},
         {"NodeNames", "M1"},
         {"IPAddresses", "10.1.0.9"},
         {"SubnetMasks", "255.255.0.0"},
         {"AdministrativeAccessPoint", "2"}});
  EXPECT_EQ(paths("SELECT * FROM MSCluster_Network WHERE AddressMask = '255.255.0.0'", {"M1"}).size(), 1U);
  on_m1("MSCluster_Cluster='TWO'", "AddClusterNameAccount", {{"Name", "TWO"}});
  EXPECT_EQ(paths("SELECT * FROM MSCluster_Cluster WHERE AdminAccessPoint = 1", {"M1"}).size(), 1U);
  on_m1("MSCluster_Cluster='TWO'", "DestroyCluster", {});
  EXPECT_EQ(failure_of([] { paths("SELECT * FROM MSCluster_Node", {"M1"}); }), 0x800706D9);
}

TEST_F(Lab, NodesAreAddedAskedAboutAndEvicted) {
  call(kLab, "AddNode", {{"NodeName", "N4"}});
  EXPECT_EQ(call("MSCluster_Node='N4'", "WillEvictLoseQuorum").get("ReturnValue"), Value(false));
  for (const char* each : {"N2", "N3", "N4"}) call(kLab, "EvictNode", {{"NodeName", each}});
  EXPECT_EQ(call("MSCluster_Node='N1'", "WillOfflineLoseQuorum").get("ReturnValue"), Value(true));
}

TEST_F(Lab, AClientThatReconnectsDoesNotDestroyAClusterWithRoles) {
  const Target again{.cluster = "LAB", .reconnects = true};
  EXPECT_EQ(failure_of([&] { invoke_method(again, parse_path(kLab), "DestroyCluster", {}); }), 0x80071731);
  call(kWeb, "DestroyGroup");
  EXPECT_EQ(failure_of([&] { invoke_method(again, parse_path(kLab), "DestroyCluster", {}); }), 0U);
}

TEST_F(Lab, AClusterHasAtMost64Nodes) {
  Texts nodes;
  for (int i = 0; i < 65; ++i) nodes.push_back("M" + std::to_string(i));
  const auto create = [&] {
    call("MSCluster_Cluster", "CreateCluster",
         {{"ClusterName", "BIG"}, {"NodeNames", nodes}, {"AdministrativeAccessPoint", "0"}});
  };
  EXPECT_EQ(failure_of(create), 0x8007172F);
  nodes.pop_back();
  create();
  EXPECT_EQ(failure_of([] {
              invoke_method({"M0"}, parse_path("MSCluster_Cluster='BIG'"), "AddNode", {{"NodeName", "M64"}});
            }),
            0x8007172E);
}

TEST_F(Lab, AResourceIsCreatedConfiguredAndDeleted) {
  const char* const own = "MSCluster_Resource='Own'";
  call("MSCluster_ResourceType", "CreateResourceType",
       {{"Name", "T"},
        {"DisplayName", "T"},
        {"DLLName", "t.dll"},
        {"LooksAlivePollInterval", "5000"},
        {"IsAlivePollInterval", "60000"}});
  EXPECT_EQ(call("MSCluster_ResourceType='T'", "GetPossibleOwners").get("NodeNames"), Value(Texts{"N1", "N2", "N3"}));
  call("MSCluster_Resource", "CreateResource",
       {{"Group", "Available Storage"}, {"ResourceName", "New"}, {"ResourceType", "Physical Disk"}});
  call("MSCluster_Resource='New'", "Rename", {{"NewName", "Own"}});
  call(own, "MoveToNewGroup", {{"Group", "Web"}});
  call(own, "AddDependency", {{"Resource", "Virtual Machine Web"}});
  EXPECT_EQ(call(own, "GetDependencies").get("Expression"), Value("[Virtual Machine Web]"));
  call(own, "RemoveDependency", {{"Resource", "Virtual Machine Web"}});
  for (const char* each : {"N2", "N3"}) call(own, "RemovePossibleOwner", {{"NodeName", each}});
  call(own, "AddPossibleOwner", {{"NodeName", "N3"}});
  EXPECT_EQ(call(own, "GetPossibleOwners").get("NodeNames"), Value(Texts{"N1", "N3"}));
  call(own, "AddRegistryCheckpoint", {{"CheckpointName", "K"}});
  EXPECT_EQ(
      call(own, "ExecuteResourceControl", {{"ControlCode", unsigned_value(CLUSCTL_RESOURCE_GET_REGISTRY_CHECKPOINTS)}})
          .get("OutputBuffer"),
      Value(Numbers{'K', 0, 0, 0, 0, 0}));
  call(own, "DeleteResource");
  call("MSCluster_ResourceType='T'", "DeleteResourceType");
  EXPECT_EQ(failure_of([&] { get(own); }), 0x80041002);
}

TEST_F(Lab, AGroupChangesItsNameAndTellsItsType) {
  call(kWeb, "Rename", {{"NewName", "<W&>"}, {"Reason", "test"}});
  EXPECT_EQ(call("MSCluster_ResourceGroup='<W&>'", "GetGroupType").get("ReturnValue"), unsigned_value(111));
  EXPECT_NE(xml_text(get("MSCluster_ResourceGroup='<W&>'")).find("<VALUE>&lt;W&amp;&gt;</VALUE>"), std::string::npos);
}

TEST_F(Lab, ADiskBecomesASharedVolumeAndThenTheWitness) {
  for (const std::string each : {"N1", "N2", "N3"})
    request("computer set", (R"({"disks": ["7"], "name": ")" + each + "\"}").c_str());
  call("MSCluster_Resource", "CreateResource",
       {{"Group", "Available Storage"}, {"ResourceName", "D"}, {"ResourceType", "Physical Disk"}});
  call("MSCluster_Resource='D'", "AttachStorageDevice",
       {{"StorageDevice", paths("SELECT * FROM MSCluster_AvailableDisk").at(0)}});
  call("MSCluster_Resource='D'", "BringOnline");
  call(kLab, "AddResourceToClusterSharedVolumes", {{"Resource", "D"}});
  const std::string volume = paths("SELECT * FROM MSCluster_ClusterSharedVolume").at(0);
  for (const auto& [method, state] : {std::pair{"TurnOnRedirectedAccess", VolumeStateNoDirectIO},
                                      {"TurnOffRedirectedAccess", VolumeStateNoFaults},
                                      {"TurnOnMaintenance", VolumeStateInMaintenance},
                                      {"TurnOffMaintenance", VolumeStateNoFaults}}) {
    call(volume.c_str(), method);
    EXPECT_EQ(get(volume.c_str()).get("FaultState"), unsigned_value(state)) << method;
  }
  call("MSCluster_AffinityRule", "CreateAffinityRule", {{"Name", "R"}, {"RuleType", "2"}});
  for (const char* each : {"AddClusterSharedVolumeToAffinityRule", "RemoveClusterSharedVolumeFromAffinityRule"})
    call("MSCluster_AffinityRule='R'", each, {{"ClusterSharedVolumes", "D"}});
  call(kLab, "RemoveResourceFromClusterSharedVolumes", {{"Resource", "D"}});
  call(kLab, "SetDiskQuorum", {{"Resource", "D"}});
  EXPECT_EQ(get(kLab).get("QuorumType"), Value("No Majority: Disk Only"));
  call(kLab, "SetNodeMajorityQuorum");
  EXPECT_EQ(get("MSCluster_Resource='D'").get("OwnerGroup"), Value("Available Storage"));
}

TEST_F(Lab, FaultDomainsAreEditedAndWalked) {
  const auto domain = [](const std::string& name) {
    return paths("SELECT * FROM MSCluster_FaultDomain WHERE Name = '" + name + '\'').at(0);
  };
  const auto set_xml = [](const std::string& xml) {
    return failure_of([&] { call("MSCluster_FaultDomain", "SetFaultDomainXML", {{"XML", xml}}); });
  };
  ASSERT_EQ(set_xml("<Topology><Site Name='A&amp;B'><Node Name='n1'/></Site></Topology>"), 0U);
  call(domain("N2").c_str(), "MoveFaultDomain", {{"FaultDomain", "a&b"}});
  EXPECT_EQ(names_in(call(domain("A&B").c_str(), "GetChildren").get("Children")), (Texts{"N1", "N2"}));
  EXPECT_EQ(std::get<InstancePtr>(call(domain("N1").c_str(), "GetParent").get("Parent"))->get("Name"), Value("A&B"));
  EXPECT_NE(failure_of([&] { call(domain("A&B").c_str(), "RemoveFaultDomain"); }), 0U);
  std::string deep;
  for (int i = 0; i < 100'000; ++i) deep += "<a>";
  for (const std::string& wrong : Texts{"", "<Topology></Other>", deep, deep.substr(0, 12'000)})
    EXPECT_EQ(set_xml(wrong), 0x80041008);
}

TEST_F(Lab, GroupSetsAndTheirProvidersAreFound) {
  const char* const sets = "MSCluster_GroupSet";
  call("MSCluster_ResourceGroup", "CreateGroup", {{"GroupName", "Db"}});
  call(sets, "CreateSet", {{"Name", "Back"}, {"Group", "Db"}});
  call("MSCluster_ResourceGroup", "CreateGroup", {{"GroupName", "Cache"}});
  call(sets, "CreateSet", {{"Name", "Front"}, {"Group", "Cache"}, {"Provider", "Back"}});
  call("MSCluster_GroupSet='Back'", "SetSet", {{"StartupDelayTrigger", "2"}, {"IsGlobal", true}});
  call(sets, "AddProviderForGroup", {{"Group", "Web"}, {"ProviderGroup", "Db"}, {"Provider", "Front"}});
  EXPECT_EQ(names_in(call(sets, "GetSetFrom", {{"ContainedGroup", "db"}}).get("Sets")), Texts{"Back"});
  EXPECT_EQ(names_in(call(sets, "GetSetFrom", {{"Provider", "Back"}, {"DependentGroup", "Web"}}).get("Sets")),
            Texts{"Front"});
  EXPECT_EQ(call(sets, "GetGroups", {{"ProviderGroup", "Db"}}).get("Groups"), Value(Texts{"Web"}));
}

TEST_F(Lab, AGroupSetThatCannotBeRemovedKeepsItsGroups) {
  const char *const sets = "MSCluster_GroupSet", *const back = "MSCluster_GroupSet='Back'";
  const auto expect_refusal = [&] {
    EXPECT_EQ(failure_of([&] { call(back, "Remove"); }), 0x80070091);
    EXPECT_EQ(names_in(call(sets, "GetSetFrom", {{"ContainedGroup", "Db"}}).get("Sets")), Texts{"Back"});
  };
  call("MSCluster_ResourceGroup", "CreateGroup", {{"GroupName", "Db"}});
  call(sets, "CreateSet", {{"Name", "Back"}, {"Group", "Db"}});
  call(sets, "CreateSet", {{"Name", "Front"}, {"Group", "Web"}, {"Provider", "Back"}});
  expect_refusal();
  call("MSCluster_GroupSet='Front'", "Remove");
  call(sets, "AddProviderForGroup", {{"Group", "Web"}, {"Provider", "Back"}});
  expect_refusal();
  call(sets, "RemoveProviderForGroup", {{"Group", "Web"}, {"Provider", "Back"}});
  call(back, "SetSet", {{"IsGlobal", true}});
  call(back, "Remove");
  EXPECT_EQ(paths("SELECT * FROM MSCluster_GroupSet WHERE Name = 'Back'"), Texts());
}

TEST_F(Lab, StorageSpacesDirectIsEnabledAndSet) {
  const char* const direct = "MSCluster_StorageSpacesDirect";
  call(direct, "EnableStorageSpacesDirect");
  call(direct, "SetStorageSpacesDirect", {{"CacheModeHdd", "4"}});
  EXPECT_EQ(
      std::get<InstancePtr>(call(direct, "GetStorageSpacesDirect").get("TheStorageSpacesDirect"))->get("CacheModeHDD"),
      unsigned_value(4));
  call(direct, "DisableStorageSpacesDirect");
  EXPECT_EQ(get("MSCluster_Resource='Cluster Pool 1'").get("State"), unsigned_value(ClusterResourceOffline));
}

}  // namespace
}  // namespace clus::cim
