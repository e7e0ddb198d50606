// The core resources by which a cluster is reached, and the account of its name.
#include "setup_calls.hpp"

namespace clus::test::setup_calls {
namespace {

constexpr auto kAuto = CLUSTER_MGMT_POINT_RESTYPE_AUTO, kSingle = CLUSTER_MGMT_POINT_RESTYPE_SNN;
constexpr auto kDistributed = CLUSTER_MGMT_POINT_RESTYPE_DNN;
constexpr auto kCno = CLUSTER_MGMT_POINT_TYPE_CNO, kDnsOnly = CLUSTER_MGMT_POINT_TYPE_DNS_ONLY;
constexpr char kAzure[] = R"("cloud": "azure")", kLongName[] = "SqlFailoverCluster";

Texts single_name() { return {"Cluster IP Address: IP Address", "Cluster Name: Network Name"}; }
Texts distributed_name() { return {"Cluster Name: Distributed Network Name"}; }
Cluster long_named() { return second({{"10.0.1.9", 24}}, kAuto, kCno, kLongName); }
DWORD access_point(const Cluster& cluster) { return number_of_cluster(cluster.get(), "AdminAccessPoint"); }

struct Account {
  explicit Account(std::string_view cluster_name = "C2") : name(wide(cluster_name)) {
    config.dwVersion = CLUSAPI_VERSION;
    config.lpszClusterName = name.c_str();
    config.managementPointType = kCno;
  }
  DWORD give(const Cluster& cluster) {
    return CreateClusterNameAccount(cluster.get(), &config, Recorder::call, &recorder);
  }
  Text name;
  CREATE_CLUSTER_NAME_ACCOUNT config = {};
  Recorder recorder;
};

constexpr Statement kAccessPoints[] = {
    {"page CreateCluster", "an address gives an IP Address and a Network Name, both online",
     [](World&) {
       EXPECT_EQ(core_of(second({{"10.0.1.9", 24}})), single_name());
     }},
    {"page CREATE_CLUSTER_CONFIG", "without addresses there is no IP Address and no Network Name",
     [](World&) {
       const Cluster cluster = second({}, kSingle);
       EXPECT_EQ(core_of(cluster), Texts{});
       EXPECT_EQ(access_point(cluster), 0U);
     }},
    {"page CREATE_CLUSTER_CONFIG", "each entry is a resource; all but the first have their address in their name",
     [](World&) {
       EXPECT_EQ(core_of(second({{"10.0.1.9", 24}, {"10.0.2.9", 24}, {"2001:db8:9:2::", 64}})),
                 (Texts{"Cluster IP Address 10.0.2.9: IP Address", "Cluster IP Address 2001:db8:9:2::: IPv6 Address",
                        "Cluster IP Address: IP Address", "Cluster Name: Network Name"}));
     }},
    {"page CLUSTER_IP_ENTRY", "an IPv6 address serves alone, too",
     [](World&) {
       EXPECT_EQ(core_of(second({{"fd00::9", 64}})),
                 (Texts{"Cluster IP Address: IPv6 Address", "Cluster Name: Network Name"}));
     }},
    {"page CREATE_CLUSTER_CONFIG", "the name needs any one of its addresses",
     [](World&) {
       const Cluster cluster = second({{"10.0.1.9", 24}, {"10.0.2.9", 24}});
       ASSERT_EQ(OfflineClusterResource(resource_of(cluster, "Cluster IP Address").get()), kSuccess);
       EXPECT_EQ(state_now(resource_of(cluster)), ClusterResourceOnline);
       ASSERT_EQ(OfflineClusterResource(resource_of(cluster, "Cluster IP Address 10.0.2.9").get()), kSuccess);
       EXPECT_EQ(state_now(resource_of(cluster)), ClusterResourceOffline);
     }},
    {"page CLUSTER_IP_ENTRY", "the prefix is the number of bits in the mask",
     [](World&) {
       EXPECT_EQ(parameter(resource_of(second({{"10.1.1.9", 20}}), "Cluster IP Address"), "SubnetMask"),
                 "255.255.240.0");
     }},
    {"page CLUSTER_IP_ENTRY", "the address of a network asks for a lease in it",
     [](World&) {
       const Cluster cluster = second({{"10.0.1.0", 24}});
       EXPECT_TRUE(parameter(resource_of(cluster, "Cluster IP Address"), "DhcpAddress").starts_with("10.0.1.2"));
     }},
    {"page CREATE_CLUSTER_CONFIG", "an empty cluster has no nodes, whatever array is given for them",
     [](World&) {
       Request request("C2", {"M1"});
       request.config.cNodes = 0;
       request.config.fEmptyCluster = TRUE;
       const Cluster cluster = create(request);
       ASSERT_NE(cluster, nullptr);
       EXPECT_EQ(listed(cluster, CLUSTER_ENUM_NODE), Texts{});
     }},
    {"page CREATE_CLUSTER_CONFIG", "an empty cluster has no management point, whatever is asked for",
     [](World& world) {
       configure_with(world, kAzure);
       Request request("C2");
       request.config.fEmptyCluster = TRUE;
       EXPECT_EQ(core_of(create(request)), Texts{});
     }},
    {"page CREATE_CLUSTER_CONFIG", "before Server 2012 R2 the management point counts as CNO",
     [](World&) {
       Request request("C2", {"M1"}, {{"10.0.1.9", 24}});
       request.config.dwVersion = CLUSAPI_VERSION_SERVER2008;
       request.config.managementPointType = kDnsOnly;
       EXPECT_EQ(access_point(create(request)), 1U);
     }},
    {"page CLUSTER_MGMT_POINT_TYPE", "NONE gives no management point, not even a distributed one",
     [](World&) { EXPECT_EQ(core_of(second({}, kDistributed, CLUSTER_MGMT_POINT_TYPE_NONE)), Texts{}); }},
    {"page CLUSTER_MGMT_POINT_TYPE", "DNS_ONLY gives a name, and the cluster tells that kind",
     [](World&) {
       const Cluster cluster = second({{"10.0.1.9", 24}}, kAuto, kDnsOnly);
       EXPECT_EQ(core_of(cluster), single_name());
       EXPECT_EQ(access_point(cluster), 2U);
     }},
    {"page CreateClusterCNOless", "the cluster has no name and no address resources",
     [](World& world) {
       configure_with(world, kAzure);
       Request request("C2", {"M1"}, {{"10.0.1.9", 24}});
       EXPECT_EQ(core_of(Cluster(CreateClusterCNOless(&request.config, nullptr, nullptr))), Texts{});
     }},
    {"real clusters", "a distributed name needs no address",
     [](World&) {
       const Cluster cluster = second({}, kDistributed);
       EXPECT_EQ(core_of(cluster), distributed_name());
       EXPECT_EQ(access_point(cluster), 1U);
       restart(resource_of(cluster));
     }},
    {"real clusters", "a distributed name has no address resources; the nodes are on the networks of the entries",
     [](World&) {
       EXPECT_EQ(core_of(second({{"10.0.1.9", 24}}, kDistributed)), distributed_name());
       EXPECT_NE(open("10.0.1.254"), nullptr);
       EXPECT_EQ(open("10.0.1.9"), nullptr);
     }},
    {"real clusters", "in a cloud the automatic choice is a distributed name",
     [](World& world) {
       configure_with(world, kAzure);
       const Cluster cluster = second();
       EXPECT_EQ(core_of(cluster), distributed_name());
       EXPECT_EQ(number_of_cluster(cluster.get(), "DetectedCloudPlatform"), DWORD{CLUSTER_CLOUD_TYPE_AZURE});
     }},
    {"real clusters", "in a cloud a single name can still be asked for",
     [](World& world) {
       configure_with(world, kAzure);
       EXPECT_EQ(core_of(second({{"10.0.1.9", 24}}, kSingle)), single_name());
     }},
    {"real clusters", "a program can ask for the cloud and for the automatic choice beforehand",
     [](World& world) {
       configure_with(world, kAzure);
       Request request("C2", {"M1"});
       CLUSTER_CLOUD_TYPE cloud = CLUSTER_CLOUD_TYPE_UNKNOWN;
       CLUSTER_MGMT_POINT_RESTYPE resource = kAuto;
       EXPECT_EQ(DetermineClusterCloudTypeFromNodelist(1, request.config.ppszNodeNames, &cloud), kSuccess);
       EXPECT_EQ(DetermineCNOResTypeFromNodelist(1, request.config.ppszNodeNames, &resource), kSuccess);
       EXPECT_EQ(cloud, CLUSTER_CLOUD_TYPE_AZURE);
       EXPECT_EQ(resource, kDistributed);
     }},
    {"real clusters", "Name is the NetBIOS form of the name, and DnsName is what was given",
     [](World&) {
       const Cluster cluster = long_named();
       EXPECT_EQ(parameter(resource_of(cluster), "Name"), "SQLFAILOVERCLUS");
       EXPECT_EQ(parameter(resource_of(cluster), "DnsName"), kLongName);
     }},
    {"real clusters", "a program that writes back the Name that it has read does not rename the cluster",
     [](World&) {
       const Cluster cluster = long_named();
       const Resource name = resource_of(cluster);
       EXPECT_EQ(World::control(name.get(), CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES,
                                World::list({World::text("Name", parameter(name, "Name").c_str())})),
                 DWORD{ERROR_RESOURCE_PROPERTIES_STORED});
       restart(name);
       EXPECT_EQ(name_of(cluster), kLongName);
     }},
    {"page SetClusterName", "the new name is stored in the property Name, and takes effect when that comes online",
     [](World&) {
       const Cluster cluster = long_named();
       const Resource name = resource_of(cluster);
       ASSERT_EQ(SetClusterName(cluster.get(), wide("MailFailoverCluster").c_str()),
                 DWORD{ERROR_RESOURCE_PROPERTIES_STORED});
       EXPECT_EQ(parameter(name, "Name"), "MAILFAILOVERCLU");
       EXPECT_EQ(name_of(cluster), kLongName);
       restart(name);
       EXPECT_EQ(name_of(cluster), "MailFailoverCluster");
       EXPECT_EQ(parameter(name, "DnsName"), "MailFailoverCluster");
     }},
    {"page OpenCluster", "the NetBIOS form of a long name opens the cluster",
     [](World&) {
       long_named();
       EXPECT_EQ(name_of(open("SQLFAILOVERCLUS")), kLongName);
       EXPECT_EQ(open("SQLFAILOVERCLU"), nullptr);
     }},
    {"page CreateCluster", "the call succeeds though an address fails",
     [](World& world) {
       configure_with(world, R"("scenario": {"resources": {"Cluster IP Address fd00::9": {"status": 5057}}})");
       const Cluster cluster = second({{"fd00::9", 64}, {"10.0.1.9", 24}});
       EXPECT_EQ(core_of(cluster), (Texts{"Cluster IP Address fd00::9: IPv6 Address!", "Cluster IP Address: IP Address",
                                          "Cluster Name: Network Name"}));
       EXPECT_NE(OnlineClusterResource(resource_of(cluster, "Cluster IP Address fd00::9").get()), kSuccess);
     }},
    {"page CreateClusterNameAccount", "a cluster without a name gets a name resource, which is online",
     [](World& world) {
       world.again("{}");  // resources take their time
       const Cluster cluster = second();
       Account account;
       EXPECT_EQ(account.give(cluster), kSuccess);
       EXPECT_EQ(core_of(cluster), single_name());
       EXPECT_EQ(access_point(cluster), 1U);
       EXPECT_EQ(name_of(open(parameter(resource_of(cluster, "Cluster IP Address"), "Address"))), "C2");
     }},
    {"page CreateClusterNameAccount", "the new name resource is a core resource",
     [](World&) {
       const Cluster cluster = second();
       ASSERT_EQ(Account().give(cluster), kSuccess);
       ASSERT_EQ(OfflineClusterResource(resource_of(cluster).get()), kSuccess);
       EXPECT_EQ(DeleteClusterResource(resource_of(cluster).get()), DWORD{ERROR_CORE_RESOURCE});
     }},
    {"page CreateClusterNameAccount", "a cluster whose name is in DNS only joins the domain, and keeps its resources",
     [](World&) {
       const Cluster cluster = second({{"10.0.1.9", 24}}, kAuto, kDnsOnly);
       EXPECT_EQ(Account().give(cluster), kSuccess);
       EXPECT_EQ(core_of(cluster), single_name());
       EXPECT_EQ(access_point(cluster), 1U);
     }},
    {"page CreateClusterNameAccount", "the callback is told of the progress",
     [](World&) {
       Account account;
       ASSERT_EQ(account.give(second()), kSuccess);
       expect_frames(account.recorder.lines);
       EXPECT_EQ(account.recorder.order(), (std::vector<DWORD>{106, 108, 109, 206}));
       EXPECT_EQ(account.recorder.end_of(ClusterSetupPhaseClusterGroupOnline).percent, 100U);
     }},
    {"page CreateClusterNameAccount", "a call that fails tells the callback, and changes nothing",
     [](World&) {
       const Cluster cluster = second();
       Account account("C1");
       EXPECT_EQ(account.give(cluster), DWORD{ERROR_CLUSTER_CANT_CREATE_DUP_CLUSTER_NAME});
       EXPECT_EQ(account.recorder.lines.back().severity, DWORD{ClusterSetupPhaseFatal});
       EXPECT_EQ(Account("C 9").give(cluster), DWORD{ERROR_INVALID_NAME});
       EXPECT_EQ(CreateClusterNameAccount(cluster.get(), nullptr, nullptr, nullptr), kInvalidParameter);
       EXPECT_EQ(core_of(cluster), Texts{});
     }},
    {"page CREATE_CLUSTER_NAME_ACCOUNT", "the name in the structure represents the cluster from then on",
     [](World&) {
       const Cluster cluster = second();
       ASSERT_EQ(Account("Mail").give(cluster), kSuccess);
       EXPECT_EQ(name_of(open("mail")), "Mail");
       EXPECT_EQ(parameter(resource_of(cluster), "Name"), "MAIL");
     }},
    {"page CREATE_CLUSTER_NAME_ACCOUNT", "the structure chooses the kind of management point and of resource",
     [](World&) {
       const Cluster cluster = second();
       Account account;
       account.config.managementPointType = kDnsOnly;
       account.config.managementPointResType = kDistributed;
       ASSERT_EQ(account.give(cluster), kSuccess);
       EXPECT_EQ(core_of(cluster), distributed_name());
       EXPECT_EQ(access_point(cluster), 2U);
     }},
    {"page CREATE_CLUSTER_NAME_ACCOUNT", "the version is greater than that of Server 2012 R2",
     [](World&) {
       Account account;
       account.config.dwVersion = CLUSAPI_VERSION_WINDOWSBLUE;
       EXPECT_EQ(account.give(second()), kInvalidParameter);
     }},
    {"guide to domain migration", "a cluster gives up its account, keeps its name, and can then get another account",
     [](World&) {
       const Cluster cluster = second({{"10.0.1.9", 24}});
       EXPECT_EQ(Account().give(cluster), DWORD{ERROR_OBJECT_ALREADY_EXISTS});
       EXPECT_EQ(RemoveClusterNameAccount(cluster.get(), TRUE), kSuccess);
       EXPECT_EQ(access_point(cluster), 2U);
       EXPECT_EQ(RemoveClusterNameAccount(cluster.get(), TRUE), DWORD{ERROR_NO_SUCH_DOMAIN});
       EXPECT_EQ(Account().give(cluster), kSuccess);
     }},
};
INSTANTIATE_TEST_SUITE_P(access_points, Statements, testing::ValuesIn(kAccessPoints));

}  // namespace
}  // namespace clus::test::setup_calls
