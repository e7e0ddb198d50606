// Events of the cluster, its nodes, networks, interfaces, quorum and registry.
#include "../network_faults.hpp"
#include "model/ground/keys.hpp"
#include "play.hpp"

namespace clus::test {
namespace {

// No program may compact a site. There, large changes push the history out. Each is small enough to end within
// the store's timeout under sanitizers on busy cores.
void forget_history(store::Store& store) {
  const store::Revision newest = *store.catch_up();
  if (!on_site()) {
    EXPECT_TRUE(store.compact(newest));
    return;
  }
  const store::Txn large{.then = {store::Put{"ballast", std::string(256 << 10, 'b')}}};
  while (store.range({.key = "ballast", .count_only = true}, newest)) ASSERT_TRUE(store.txn(large));
  EXPECT_TRUE(store.txn({.then = {store::Delete{"ballast"}}}));
}

using model::number_bytes;
using model::text_bytes;

// The store of C1 as another program has it open, for changes that no function of the API makes.
struct OtherWriter {
  std::shared_ptr<engine::Engine> engine = *engine::Engine::open(config::system_environment());
  std::string cluster_id = *engine->find("C1");

  void write_network(const std::optional<model::Record>& key) const {
    const std::string at = model::keys::reg_object(cluster_id, model::ObjectKind::Network, "n2");
    EXPECT_TRUE(model::run(engine->model(), {model::keys::seq(cluster_id)}, [&](model::Transaction& tx) -> Status {
      key ? tx.write(at, *key) : tx.erase(at);
      return {};
    }));
  }
  void add_network() const {
    model::Record key{"n2", {}};
    key.set_text("Name", "Second");
    write_network(key);
  }
};

engine::Faults faults_of_c1() { return *engine::Faults::open(config::system_environment(), "C1"); }

// N1 is left with the only vote, so it stays up without a network.
void leave_n1_alone() {
  World::lose("N3");
  World::lose("N2");
}

Content of_connection() { return {"C1", OtherWriter().cluster_id}; }

Content of_network(World& world, std::string buffer) {
  return {"Cluster Network 1", id_by_control(world.network()), "", "", std::move(buffer)};
}

Content of_interface(World& world, std::string buffer) {
  return {"N1 - Ethernet", id_by_control(world.net_interface()), "1", "", std::move(buffer)};
}

std::string members(bool has_quorum, const std::string& ids) {
  std::string info = number_bytes(has_quorum ? 1 : 0) + number_bytes(static_cast<DWORD>(ids.size())) + ids;
  info.resize(sizeof(CLUSTER_MEMBERSHIP_INFO));
  return info;
}

void set_in(HKEY key, const char* name, DWORD number) {
  done(ClusterRegSetValue(key, wide(name).c_str(), REG_DWORD, reinterpret_cast<const BYTE*>(&number), 4));
}

Key played_key(World& world) { return make_key(Key(GetClusterKey(world.cluster(), KEY_ALL_ACCESS)), "Shop\\Till"); }

}  // namespace

std::vector<Play> plays_of_cluster() {
  return {
      {"CLUSTER_CHANGE_CLUSTER_RECONNECT_V2", "CLUSTER_CHANGE_CLUSTER_RECONNECT",
       [](Scene& scene) {
         scene.listen();
         EXPECT_TRUE(faults_of_c1().cut_quorum());
         EXPECT_TRUE(faults_of_c1().restore_quorum());
         return of_connection();
       }},
      {"CLUSTER_CHANGE_CLUSTER_STATE_V2", "CLUSTER_CHANGE_CLUSTER_STATE",
       [](Scene& scene) {
         Content content = of_connection();
         scene.keeps_cluster = true;
         scene.listen();
         EXPECT_TRUE(faults_of_c1().cut_quorum());
         return content;
       }},
      {"CLUSTER_CHANGE_CLUSTER_HANDLE_CLOSE_V2", nullptr,
       [](Scene& scene) {
         close_after_listening(scene, OpenCluster(wide("C1").c_str()));
         return of_connection();
       }},
      {"CLUSTER_CHANGE_CLUSTER_LOST_NOTIFICATIONS_V2", "CLUSTER_CHANGE_CLUSTER_RECONNECT",
       [](Scene& scene) -> Content {
         scene.keeps_cluster = true;
         scene.listen();
         for (const char* name : {"A", "B", "C"}) scene.world.group(name);
         forget_history(OtherWriter().engine->model().store);
         return {};
       }},
      {"CLUSTER_CHANGE_CLUSTER_NETWORK_ADDED_V2", "CLUSTER_CHANGE_NETWORK_ADDED",
       [](Scene& scene) -> Content {
         scene.listen();
         OtherWriter().add_network();
         return {"Second", "n2"};
       }},
      {"CLUSTER_CHANGE_CLUSTER_NODE_ADDED_V2", "CLUSTER_CHANGE_NODE_ADDED",
       [](Scene& scene) -> Content {
         scene.listen();
         done(scene.world.code_of(AddClusterNode(scene.world.cluster(), wide("N4").c_str(), nullptr, nullptr)));
         return {"N4", "4", "", "", number_bytes(ClusterNodeJoining)};
       }},
      {"CLUSTER_CHANGE_CLUSTER_COMMON_PROPERTY_V2", "CLUSTER_CHANGE_CLUSTER_PROPERTY",
       [](Scene& scene) -> Content {
         return {.buffer = set_property(scene, scene.world.cluster(), CLCTL_SET_COMMON_PROPERTIES)};
       }},
      {"CLUSTER_CHANGE_CLUSTER_PRIVATE_PROPERTY_V2", "CLUSTER_CHANGE_CLUSTER_PROPERTY",
       [](Scene& scene) -> Content {
         return {.buffer = set_property(scene, scene.world.cluster(), CLCTL_SET_PRIVATE_PROPERTIES)};
       }},
      {"CLUSTER_CHANGE_CLUSTER_RENAME_V2", nullptr,
       [](Scene& scene) -> Content {
         const HRESOURCE name = scene.world.open_resource("Cluster Name");
         done(OfflineClusterResource(name));
         scene.listen();
         SetClusterName(scene.world.cluster(), wide("C2").c_str());
         done(OnlineClusterResource(name));
         return {"C2"};
       }},
      {"CLUSTER_CHANGE_CLUSTER_MEMBERSHIP_V2", nullptr,
       [](Scene& scene) -> Content {
         scene.listen();
         World::lose("N2");
         EXPECT_TRUE(faults_of_c1().bring_back("N2"));
         return {.buffer = members(true, "\1\3")};
       }},
      {"CLUSTER_CHANGE_CLUSTER_MEMBERSHIP_V2", nullptr,
       [](Scene& scene) -> Content {
         scene.listen();
         done(PauseClusterNode(scene.world.node("N2")));
         return {.buffer = members(true, "\1\2\3")};
       }},
      {"CLUSTER_CHANGE_CLUSTER_UPGRADED_V2", nullptr,
       [](Scene& scene) -> Content {
         set_in(scene.world.key(), "ClusterFunctionalLevel", 10);
         scene.listen();
         set_in(scene.world.key(), "ClusterFunctionalLevel", 11);
         return {.buffer = number_bytes(0x000B'0004)};
       }},

      {"CLUSTER_CHANGE_NODE_NETINTERFACE_ADDED_V2", "CLUSTER_CHANGE_NETINTERFACE_ADDED",
       [](Scene& scene) -> Content {
         scene.listen();
         done(scene.world.code_of(AddClusterNode(scene.world.cluster(), wide("N4").c_str(), nullptr, nullptr)));
         const NetInterface added(OpenClusterNetInterface(scene.world.cluster(), wide("N4 - Ethernet").c_str()));
         return {"N4 - Ethernet", id_by_control(added.get()), "", "", text_bytes("4")};
       }},
      {"CLUSTER_CHANGE_NODE_DELETED_V2", "CLUSTER_CHANGE_NODE_DELETED",
       [](Scene& scene) -> Content {
         World::lose("N3");
         scene.listen();
         EvictClusterNode(scene.world.node("N3"));
         return {"N3", "3", "", "", number_bytes(ClusterNodeDown)};
       }},
      {"CLUSTER_CHANGE_NODE_COMMON_PROPERTY_V2", "CLUSTER_CHANGE_NODE_PROPERTY",
       [](Scene& scene) -> Content {
         return {"N2", "2", "", "", set_property(scene, scene.world.node("N2"), CLCTL_SET_COMMON_PROPERTIES)};
       }},
      {"CLUSTER_CHANGE_NODE_COMMON_PROPERTY_V2", "CLUSTER_CHANGE_NODE_PROPERTY",
       [](Scene& scene) -> Content {
         const HNODE node = scene.world.node("N2");
         scene.listen_to(node);
         PauseClusterNodeEx(node, TRUE, 0, nullptr);
         const auto drained = {World::number("NodeDrainStatus", NodeDrainStatusCompleted),
                               World::number("StatusInformation", NodeStatusDrainCompleted)};
         return {"N2", "2", "", "", World::list(drained)};
       }},
      {"CLUSTER_CHANGE_NODE_PRIVATE_PROPERTY_V2", "CLUSTER_CHANGE_NODE_PROPERTY",
       [](Scene& scene) -> Content {
         return {"N2", "2", "", "", set_property(scene, scene.world.node("N2"), CLCTL_SET_PRIVATE_PROPERTIES)};
       }},
      {"CLUSTER_CHANGE_NODE_STATE_V2", "CLUSTER_CHANGE_NODE_STATE",
       [](Scene& scene) -> Content {
         scene.listen();
         done(PauseClusterNode(scene.world.node("N2")));
         done(ResumeClusterNode(scene.world.node("N2")));
         return {"N2", "2", "", "", number_bytes(ClusterNodePaused)};
       }},
      {"CLUSTER_CHANGE_NODE_GROUP_GAINED_V2", nullptr,
       [](Scene& scene) -> Content {
         const HGROUP group = scene.world.group();
         scene.listen();
         done(MoveClusterGroup(group, scene.world.node("N3")));
         return {"N3", "3", "", "", text_bytes(id_by_control(group))};
       }},
      {"CLUSTER_CHANGE_NODE_GROUP_LOST_V2", nullptr,
       [](Scene& scene) -> Content {
         const HGROUP group = scene.world.group();
         scene.listen();
         done(MoveClusterGroup(group, scene.world.node("N3")));
         return {"N1", "1", "", "", text_bytes(id_by_control(group))};
       }},
      {"CLUSTER_CHANGE_NODE_HANDLE_CLOSE_V2", nullptr,
       [](Scene& scene) -> Content {
         close_after_listening(scene, OpenClusterNode(scene.world.cluster(), wide("N2").c_str()));
         return {"N2", "2"};
       }},

      {"CLUSTER_CHANGE_NETWORK_DELETED_V2", "CLUSTER_CHANGE_NETWORK_DELETED",
       [](Scene& scene) -> Content {
         OtherWriter().add_network();
         scene.listen();
         OtherWriter().write_network(std::nullopt);
         return {"Second", "n2"};
       }},
      {"CLUSTER_CHANGE_NETWORK_COMMON_PROPERTY_V2", "CLUSTER_CHANGE_NETWORK_PROPERTY",
       [](Scene& scene) {
         return of_network(scene.world, set_property(scene, scene.world.network(), CLCTL_SET_COMMON_PROPERTIES));
       }},
      {"CLUSTER_CHANGE_NETWORK_PRIVATE_PROPERTY_V2", "CLUSTER_CHANGE_NETWORK_PROPERTY",
       [](Scene& scene) {
         return of_network(scene.world, set_property(scene, scene.world.network(), CLCTL_SET_PRIVATE_PROPERTIES));
       }},
      {"CLUSTER_CHANGE_NETWORK_STATE_V2", "CLUSTER_CHANGE_NETWORK_STATE",
       [](Scene& scene) {
         scene.listen();
         EXPECT_TRUE(faults_of_c1().cut_quorum());
         for (const char* node : {"N1", "N2", "N3"}) (void)faults_of_c1().lose(node);
         EXPECT_TRUE(faults_of_c1().restore_quorum());
         return of_network(scene.world, number_bytes(ClusterNetworkUnavailable));
       }},
      {"CLUSTER_CHANGE_NETWORK_STATE_V2", "CLUSTER_CHANGE_NETWORK_STATE",
       [](Scene& scene) {
         leave_n1_alone();
         scene.listen();
         cut_network("C1", "Cluster Network 1");
         EXPECT_TRUE(repair("C1"));
         EXPECT_TRUE(faults_of_c1().restore_quorum());
         return of_network(scene.world, number_bytes(ClusterNetworkDown));
       }},
      {"CLUSTER_CHANGE_NETWORK_HANDLE_CLOSE_V2", nullptr,
       [](Scene& scene) {
         close_after_listening(scene, OpenClusterNetwork(scene.world.cluster(), wide("Cluster Network 1").c_str()));
         return of_network(scene.world, "");
       }},

      {"CLUSTER_CHANGE_NETINTERFACE_DELETED_V2", "CLUSTER_CHANGE_NETINTERFACE_DELETED",
       [](Scene& scene) {
         Content content = of_interface(scene.world, "");
         scene.listen();
         done(EvictClusterNode(scene.world.node("N1")));
         return content;
       }},
      {"CLUSTER_CHANGE_NETINTERFACE_COMMON_PROPERTY_V2", "CLUSTER_CHANGE_NETINTERFACE_PROPERTY",
       [](Scene& scene) {
         World& world = scene.world;
         return of_interface(world, set_property(scene, world.net_interface(), CLCTL_SET_COMMON_PROPERTIES));
       }},
      {"CLUSTER_CHANGE_NETINTERFACE_PRIVATE_PROPERTY_V2", "CLUSTER_CHANGE_NETINTERFACE_PROPERTY",
       [](Scene& scene) {
         World& world = scene.world;
         return of_interface(world, set_property(scene, world.net_interface(), CLCTL_SET_PRIVATE_PROPERTIES));
       }},
      {"CLUSTER_CHANGE_NETINTERFACE_STATE_V2", "CLUSTER_CHANGE_NETINTERFACE_STATE",
       [](Scene& scene) {
         World::lose("N1");
         scene.listen();
         EXPECT_TRUE(faults_of_c1().bring_back("N1"));
         return of_interface(scene.world, number_bytes(ClusterNetInterfaceUp));
       }},
      {"CLUSTER_CHANGE_NETINTERFACE_STATE_V2", "CLUSTER_CHANGE_NETINTERFACE_STATE",
       [](Scene& scene) {
         leave_n1_alone();
         scene.listen();
         fail_interface("C1", "N1 - Ethernet");
         EXPECT_TRUE(repair("C1"));
         EXPECT_TRUE(faults_of_c1().restore_quorum());
         return of_interface(scene.world, number_bytes(ClusterNetInterfaceFailed));
       }},
      {"CLUSTER_CHANGE_NETINTERFACE_HANDLE_CLOSE_V2", nullptr,
       [](Scene& scene) -> Content {
         close_after_listening(scene, OpenClusterNetInterface(scene.world.cluster(), wide("N1 - Ethernet").c_str()));
         return {"N1 - Ethernet", id_by_control(scene.world.net_interface())};
       }},

      {"CLUSTER_CHANGE_QUORUM_STATE_V2", "CLUSTER_CHANGE_QUORUM_STATE",
       [](Scene& scene) -> Content {
         done(OnlineClusterResource(scene.world.disk()));
         scene.listen();
         const HRESOURCE disk = scene.world.witness();
         return {"Cluster Disk 1", id_by_control(disk), "", "", number_bytes(ClusterResourceOnline)};
       }},
      {"CLUSTER_CHANGE_QUORUM_STATE_V2", "CLUSTER_CHANGE_QUORUM_STATE",
       [](Scene& scene) -> Content {
         scene.world.witness();
         scene.listen();
         done(SetClusterQuorumResource(scene.world.disk(), nullptr, CLUS_NODE_MAJORITY_QUORUM));
         return {};
       }},

      {"CLUSTER_CHANGE_REGISTRY_ATTRIBUTES_V2", "CLUSTER_CHANGE_REGISTRY_ATTRIBUTES",
       [](Scene& scene) -> Content {
         const Key key = played_key(scene.world);
         // Self-relative, with an empty list of access rights behind it.
         BYTE descriptor[] = {1, 0, 4, 0x80, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 20, 0, 0, 0, 2, 0, 8, 0, 0, 0, 0, 0};
         scene.listen_to(key.get());
         done(ClusterRegSetKeySecurity(key.get(), DACL_SECURITY_INFORMATION, descriptor));
         return {"Shop\\Till"};
       }},
      {"CLUSTER_CHANGE_REGISTRY_NAME_V2", "CLUSTER_CHANGE_REGISTRY_NAME",
       [](Scene& scene) -> Content {
         const Key key = played_key(scene.world);
         scene.listen_to(key.get());
         done(ClusterRegDeleteKey(scene.world.key(), wide("Shop\\Till").c_str()));
         return {"Shop\\Till"};
       }},
      {"CLUSTER_CHANGE_REGISTRY_VALUE_V2", "CLUSTER_CHANGE_REGISTRY_VALUE",
       [](Scene& scene) -> Content {
         const Key key = played_key(scene.world);
         scene.listen_to(key.get());
         set_in(key.get(), "Colour", 1);
         return {"Shop\\Till", "Colour"};
       }},
      {"CLUSTER_CHANGE_REGISTRY_VALUE_V2", "CLUSTER_CHANGE_REGISTRY_VALUE",
       [](Scene& scene) -> Content {
         const Key key = played_key(scene.world);
         set_in(key.get(), "Colour", 1);
         scene.listen_to(key.get());
         done(ClusterRegDeleteValue(key.get(), wide("COLOUR").c_str()));
         return {"Shop\\Till", "Colour"};
       }},
      {"CLUSTER_CHANGE_REGISTRY_SUBTREE_V2", "CLUSTER_CHANGE_REGISTRY_SUBTREE",
       [](Scene& scene) -> Content {
         const Key key = played_key(scene.world);
         scene.listen();
         set_in(key.get(), "Colour", 1);
         return {"Shop\\Till", "Colour"};
       }},
      {"CLUSTER_CHANGE_REGISTRY_HANDLE_CLOSE_V2", "CLUSTER_CHANGE_HANDLE_CLOSE",
       [](Scene& scene) -> Content {
         close_after_listening(scene, played_key(scene.world).release());
         return {};
       }},
  };
}

}  // namespace clus::test
