// What resources depend on, and what follows from it.
#include "resource_fixture.hpp"

namespace clus::test::of_resources {
namespace {

constexpr DWORD kTooDeep = 5929;  // ERROR_DEPENDENCY_TREE_TOO_COMPLEX

Names providers_of(HRESOURCE resource) { return related_to(resource, CLUSTER_RESOURCE_ENUM_DEPENDS); }

std::string expression_of(HRESOURCE resource) {
  WCHAR text[256] = {};
  DWORD cch = 256;
  EXPECT_EQ(GetClusterResourceDependencyExpression(resource, text, &cch), kSuccess);
  return narrow(text);
}

// Creates the resources 0 to 100. Each needs the one before it, but for `gap`.
std::vector<HRESOURCE> chain_with_gap(World& world, std::size_t gap) {
  const HGROUP group = world.group();
  std::vector<HRESOURCE> chain;
  for (std::size_t i = 0; i <= 100; ++i) {
    chain.push_back(world.resource(group, std::to_string(i)));
    if (i == 0 || i == gap) continue;
    EXPECT_EQ(AddClusterResourceDependency(chain[i], chain[i - 1]), kSuccess);
  }
  return chain;
}

void add_network_name(World& world, HGROUP group, const char* resource, const char* name) {
  EXPECT_EQ(World::control(world.resource(group, resource, "Network Name"), CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES,
                           World::list({World::text("Name", name)})),
            kSuccess);
}

// A Trio beside a Network Name resource Net, whose name is SHOP.
Trio with_network_name(World& world) {
  const Trio trio(world);
  add_network_name(world, trio.group, "Net", "SHOP");
  return trio;
}

std::string network_name_of(HRESOURCE resource) {
  WCHAR name[64] = {};
  DWORD cch = 64;
  EXPECT_TRUE(GetClusterResourceNetworkName(resource, name, &cch));
  return narrow(name);
}

constexpr Statement kResourceDependencies[] = {
    {"3.1.1.1.2.1", "a resource does not start before its provider is online",
     [](World& world) {
       with_scenario(world, "Base", kSlowStart);
       const Trio trio(world, "[Base]");
       ASSERT_EQ(OnlineClusterResource(trio.app), kPending);
       EXPECT_NE(state_of(trio.app), ClusterResourceOnline);
     }},
    {"3.1.1.1.2.1", "a provider does not stop before the dependent resource is offline",
     [](World& world) {
       with_scenario(world, "App", kSlowStop);
       const Trio trio(world, "[Base]");
       trio.start();
       ASSERT_EQ(OfflineClusterResource(trio.base), kPending);
       EXPECT_NE(state_of(trio.base), ClusterResourceOffline);
     }},
    {"3.1.1.1.2.1", "a resource does not stay online when its provider fails",
     [](World& world) {
       const Trio trio(world, "[Base]");
       world.set_number(trio.base, "RestartAction", 0);
       trio.start();
       ASSERT_EQ(FailClusterResource(trio.base), kSuccess);
       EXPECT_EQ(state_of(trio.app), ClusterResourceOffline);
     }},
    {"3.1.1.1.2.2", "one alternative that is online lets a resource start",
     [](World& world) {
       with_scenario(world, "Base", kSlowStart);
       const Trio trio(world, "[Base] or [Spare]");
       OnlineClusterResource(trio.app);
       EXPECT_EQ(state_of(trio.app), ClusterResourceOnline);
     }},
    {"3.1.1.1.2.2", "the last alternative does not stop before the dependent resource is offline",
     [](World& world) {
       with_scenario(world, "App", kSlowStop);
       const Trio trio(world, "[Base] or [Spare]");
       trio.start();
       ASSERT_EQ(OfflineClusterResource(trio.base), kSuccess);
       ASSERT_EQ(OfflineClusterResource(trio.spare), kPending);
       EXPECT_NE(state_of(trio.spare), ClusterResourceOffline);
     }},
    {"3.1.1.1.2.2", "a resource stays online until all alternatives have failed",
     [](World& world) {
       const Trio trio(world, "[Base] or [Spare]");
       for (const HRESOURCE each : {trio.base, trio.spare}) world.set_number(each, "RestartAction", 0);
       trio.start();
       ASSERT_EQ(FailClusterResource(trio.base), kSuccess);
       EXPECT_EQ(state_of(trio.app), ClusterResourceOnline);
       ASSERT_EQ(FailClusterResource(trio.spare), kSuccess);
       EXPECT_EQ(state_of(trio.app), ClusterResourceOffline);
     }},
    {"3.1.1.1.2.2", "a set of one alternative is a simple dependency",
     [](World& world) {
       const Trio trio(world, "([Base])");
       trio.start();
       EXPECT_EQ(RemoveClusterResourceDependency(trio.app, trio.base), kSuccess);
     }},
    {"3.1.1.1.2.2", "a provider stands in one set of a resource only",
     [](World& world) {
       const Trio trio(world, "[Base] or [Spare]");
       world.resource(trio.group, "Third");
       EXPECT_EQ(AddClusterResourceDependency(trio.app, trio.base), DWORD{ERROR_DEPENDENCY_ALREADY_EXISTS});
       EXPECT_EQ(need(trio.app, "([Base] or [Spare]) and ([Base] or [Third])"), DWORD{ERROR_DEPENDENCY_ALREADY_EXISTS});
     }},
    {"3.1.1.1.2", "no chain of dependencies leads back to its start",
     [](World& world) {
       const Trio trio(world, "[Base]");
       ASSERT_EQ(need(trio.base, "[Spare]"), kSuccess);
       EXPECT_EQ(AddClusterResourceDependency(trio.spare, trio.app), DWORD{ERROR_CIRCULAR_DEPENDENCY});
       EXPECT_EQ(need(trio.spare, "[App]"), DWORD{ERROR_CIRCULAR_DEPENDENCY});
       EXPECT_FALSE(CanResourceBeDependent(trio.spare, trio.app));
       EXPECT_EQ(providers_of(trio.spare), Names{});
     }},

    // ---- one by one ----
    {"3.1.4.2.20", "an added dependency is a simple one, beside those that were there",
     [](World& world) {
       const Trio trio(world, "[Base]");
       ASSERT_EQ(AddClusterResourceDependency(trio.app, trio.spare), kSuccess);
       EXPECT_EQ(expression_of(trio.app), "[" + id_of(trio.base) + "] and [" + id_of(trio.spare) + "]");
     }},
    {"3.1.4.2.20", "adding a dependency makes no tree deeper than 100, also where it joins two chains",
     [](World& world) {
       const auto chain = chain_with_gap(world, 50);
       EXPECT_EQ(AddClusterResourceDependency(chain[50], chain[49]), kTooDeep);
       EXPECT_EQ(AddClusterResourceDependency(chain[50], chain[48]), kSuccess);
     }},
    {"3.1.4.2.20", "the quorum resource gets no dependency",
     [](World& world) {
       EXPECT_EQ(AddClusterResourceDependency(world.witness(), world.open_resource("Cluster Name")),
                 DWORD{ERROR_DEPENDENCY_NOT_ALLOWED});
     }},
    {"page AddClusterResourceDependency", "a resource gets a dependency without going offline",
     [](World& world) {
       const Trio trio(world);
       trio.start();
       ASSERT_EQ(AddClusterResourceDependency(trio.app, trio.base), kSuccess);
       EXPECT_EQ(state_of(trio.app), ClusterResourceOnline);
     }},
    {"page AddClusterResourceDependency", "a resource comes online after its provider on a new node, too",
     [](World& world) {
       const Trio trio(world, "[Base]");
       trio.start();
       with_scenario(world, "Base", kSlowStart);
       MoveClusterGroup(world.open_group("Web"), world.node("N3"));
       EXPECT_EQ(node_of(world.open_resource("App")), "N3");
       EXPECT_NE(state_of(world.open_resource("App")), ClusterResourceOnline);
     }},
    {"3.1.4.2.21", "a removed dependency is gone, and the others stay",
     [](World& world) {
       const Trio trio(world, "[Base] or [Spare]");
       ASSERT_EQ(RemoveClusterResourceDependency(trio.app, trio.base), kSuccess);
       EXPECT_EQ(providers_of(trio.app), Names{"Spare"});
     }},
    {"3.1.4.2.21", "an alternative that is online stays while the dependent resource is pending",
     [](World& world) {
       with_scenario(world, "App", kSlowStart);
       const Trio trio(world, "[Base] or [Spare]");
       ASSERT_EQ(OnlineClusterResource(trio.app), kPending);
       EXPECT_EQ(RemoveClusterResourceDependency(trio.app, trio.base), kResourceOnline);
       EXPECT_EQ(providers_of(trio.app), (Names{"Base", "Spare"}));
     }},
    {"3.1.4.2.21", "an alternative that is offline can be taken from a resource that is online",
     [](World& world) {
       const Trio trio(world, "[Base] or [Spare]");
       trio.start();
       ASSERT_EQ(OfflineClusterResource(trio.base), kSuccess);
       EXPECT_EQ(RemoveClusterResourceDependency(trio.app, trio.base), kSuccess);
       EXPECT_EQ(state_of(trio.app), ClusterResourceOnline);
     }},
    {"3.1.4.2.22", "asking whether a dependency is possible adds none",
     [](World& world) {
       const Trio trio(world);
       EXPECT_TRUE(CanResourceBeDependent(trio.app, trio.base));
       EXPECT_EQ(providers_of(trio.app), Names{});
     }},
    {"3.1.4.2.22", "handles for reading suffice to ask",
     [](World& world) {
       const Trio trio(world);
       const HCLUSTER reader = world.reader();
       const Resource app(OpenClusterResourceEx(reader, wide("App").c_str(), GENERIC_READ, nullptr));
       const Resource base(OpenClusterResourceEx(reader, wide("Base").c_str(), GENERIC_READ, nullptr));
       EXPECT_TRUE(CanResourceBeDependent(app.get(), base.get()));
     }},

    // ---- expressions ----
    {"3.1.4.2.109", "an expression names resources by id or by name",
     [](World& world) {
       const Trio trio(world);
       ASSERT_EQ(need(trio.app, "[" + id_of(trio.base) + "] or [Spare]"), kSuccess);
       EXPECT_EQ(providers_of(trio.app), (Names{"Base", "Spare"}));
     }},
    {"3.1.4.2.109", "an expression is a conjunction of alternatives, and nothing else",
     [](World& world) {
       const Trio trio(world);
       world.resource(trio.group, "Third");
       for (const char* each : {"([Base] or [Spare]) and [Third]", "([Base]) and ([Spare] or [Third])",
                                "( [Base] or [Spare] or [Third] )", "[Base] and [Spare] and [Third]"})
         EXPECT_EQ(need(trio.app, each), kSuccess) << each;
       for (const char* each : {"([Base] and [Spare]) or [Third]", "[Base] or [Spare] and [Third]", "[Base] and", "()"})
         EXPECT_EQ(need(trio.app, each), kInvalidParameter) << each;
     }},
    {"3.1.4.2.109", "a resource needs one alternative of every set",
     [](World& world) {
       const Trio trio(world);
       const HRESOURCE third = world.resource(trio.group, "Third");
       ASSERT_EQ(need(trio.app, "([Base] or [Spare]) and ([Third])"), kSuccess);
       trio.start();
       ASSERT_EQ(OfflineClusterResource(third), kSuccess);
       EXPECT_EQ(state_of(trio.app), ClusterResourceOffline);
     }},
    {"3.1.4.2.109", "an empty expression clears the dependencies",
     [](World& world) {
       const Trio trio(world, "[Base] and [Spare]");
       ASSERT_EQ(need(trio.app, ""), kSuccess);
       EXPECT_EQ(providers_of(trio.app), Names{});
     }},
    {"3.1.4.2.109", "an expression makes no tree deeper than 100",
     [](World& world) {
       const auto chain = chain_with_gap(world, 100);
       EXPECT_EQ(need(chain[100], "[0] or [99]"), kTooDeep);
       EXPECT_EQ(need(chain[100], "[0] or [98]"), kSuccess);
     }},
    {"3.1.4.2.109", "a resource that is coming online takes no expression",
     [](World& world) {
       with_scenario(world, "App", kSlowStart);
       const Trio trio(world);
       ASSERT_EQ(OnlineClusterGroup(trio.group, nullptr), kPending);
       EXPECT_EQ(need(trio.app, "[Base]"), kResourceOnline);
     }},
    {"page SetClusterResourceDependencyExpression", "an expression replaces the dependencies that were there",
     [](World& world) {
       const Trio trio(world, "[Base]");
       ASSERT_EQ(need(trio.app, "[Spare]"), kSuccess);
       EXPECT_EQ(providers_of(trio.app), Names{"Spare"});
     }},
    {"3.1.4.2.110", "the expression that is told can be set again, also after a provider got another name",
     [](World& world) {
       const Trio trio(world, "[Base] or [Spare]");
       ASSERT_EQ(SetClusterResourceName(trio.base, wide("Other").c_str()), kSuccess);
       const HRESOURCE twin = world.resource(trio.group, "Twin");
       ASSERT_EQ(need(twin, expression_of(trio.app)), kSuccess);
       EXPECT_EQ(expression_of(twin), "([" + id_of(trio.base) + "] or [" + id_of(trio.spare) + "])");
     }},
    {"page GetClusterResourceDependencyExpression", "without a buffer the size is told",
     [](World& world) {
       const Trio trio(world, "[Base]");
       DWORD cch = 0;
       EXPECT_EQ(GetClusterResourceDependencyExpression(trio.app, nullptr, &cch), kSuccess);
       EXPECT_EQ(cch, expression_of(trio.app).size());
     }},

    // ---- the network name ----
    {"page GetClusterResourceNetworkName", "the name is the private property Name of the provider, with its length",
     [](World& world) {
       const Trio trio = with_network_name(world);
       ASSERT_EQ(need(trio.app, "[Net]"), kSuccess);
       WCHAR name[8] = {};
       DWORD cch = 8;
       ASSERT_TRUE(GetClusterResourceNetworkName(trio.app, name, &cch));
       EXPECT_EQ(narrow(name), "SHOP");
       EXPECT_EQ(cch, 4U);
     }},
    {"page GetClusterResourceNetworkName", "a provider that has only a DNS name has a network name, too",
     [](World& world) {
       const Trio trio(world);
       ASSERT_EQ(World::control(world.resource(trio.group, "Net", "Network Name"),
                                CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, World::list({World::text("DnsName", "SHOP")})),
                 kSuccess);
       ASSERT_EQ(need(trio.app, "[Net]"), kSuccess);
       EXPECT_EQ(network_name_of(trio.app), "SHOP");
     }},
    {"3.1.4.2.111", "the network name is found through other resources and through alternatives",
     [](World& world) {
       const Trio trio = with_network_name(world);
       ASSERT_EQ(need(trio.app, "[Spare] or [Base]"), kSuccess);
       ASSERT_EQ(need(trio.base, "[Net]"), kSuccess);
       EXPECT_EQ(network_name_of(trio.app), "SHOP");
     }},
    {"3.1.4.2.111", "of several network names one is told",
     [](World& world) {
       const Trio trio = with_network_name(world);
       add_network_name(world, trio.group, "Second", "STORE");
       ASSERT_EQ(need(trio.app, "[Net] and [Second]"), kSuccess);
       const std::string name = network_name_of(trio.app);
       EXPECT_TRUE(name == "SHOP" || name == "STORE") << name;
     }},
};
INSTANTIATE_TEST_SUITE_P(resource_dependencies, Statements, testing::ValuesIn(kResourceDependencies));

}  // namespace
}  // namespace clus::test::of_resources
