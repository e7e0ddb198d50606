// A program keeps a complete picture of a cluster from the events of one port. Random changes are made, and after each
// the enumerations are noted. The port is read only at the end: its events must lead through the same pictures.
#include <map>
#include <random>
#include <set>
#include <utility>

#include "../../lifecycle/seed.hpp"
#include "../network_faults.hpp"
#include "heard.hpp"

namespace clus::test {
namespace {

using PropertyBytes = std::map<std::string, std::string>;  // the bytes of each common one

struct Known {
  DWORD type = 0;  // CLUSTER_OBJECT_TYPE
  std::string name{}, parent{};
  DWORD state = 0;
  std::string owners{}, needs{};  // as events carry them
  PropertyBytes properties{};
};
using Objects = std::map<std::string, Known>;  // by id

void note(PropertyBytes& properties, const std::string& list) {
  const auto listed = model::read_property_list(list);
  ASSERT_TRUE(listed);
  for (const auto& each : *listed) properties[each.name] = each.values.front().data;
}

// ---- what the enumerations say ----

template <class Handle>
PropertyBytes properties_of(Handle handle) {
  PropertyBytes properties;
  note(properties, send_to(handle, CLCTL_GET_COMMON_PROPERTIES));
  note(properties, send_to(handle, CLCTL_GET_RO_COMMON_PROPERTIES));
  return properties;
}

template <class Enumeration, class Next>
std::vector<std::string> all_names(Enumeration enumeration, Next* next, DWORD(WINAPI* close)(Enumeration)) {
  std::vector<std::string> names;
  WCHAR name[300];
  for (DWORD type = 0, cch = 300; next(enumeration, static_cast<DWORD>(names.size()), &type, name, &cch) == 0;
       cch = 300)
    names.push_back(narrow(name));
  close(enumeration);
  return names;
}

std::vector<std::string> names_of(HCLUSTER cluster, DWORD type) {
  return all_names(ClusterOpenEnum(cluster, type), ClusterEnum, ClusterCloseEnum);
}

Objects enumerate(HCLUSTER cluster) {
  Objects objects;
  std::map<std::string, std::string> node_ids, group_ids;
  const auto ids_of = [&](std::vector<std::string> nodes) {
    for (std::string& node : nodes) node = node_ids[node];
    return multi_sz(nodes);
  };
  WCHAR text[1'000];
  for (const std::string& name : names_of(cluster, CLUSTER_ENUM_NODE)) {
    const Node node(OpenClusterNode(cluster, wide(name).c_str()));
    objects[node_ids[name] = id_of(node)] = {.type = CLUSTER_OBJECT_TYPE_NODE,
                                             .name = name,
                                             .state = static_cast<DWORD>(GetClusterNodeState(node.get())),
                                             .properties = properties_of(node.get())};
  }
  for (const std::string& name : names_of(cluster, CLUSTER_ENUM_GROUP)) {
    const Group group(OpenClusterGroup(cluster, wide(name).c_str()));
    DWORD cch = 1'000;
    const auto state = static_cast<DWORD>(GetClusterGroupState(group.get(), text, &cch));
    const auto preferred =
        all_names(ClusterGroupOpenEnum(group.get(), CLUSTER_GROUP_ENUM_NODES), ClusterGroupEnum, ClusterGroupCloseEnum);
    objects[group_ids[name] = id_by_control(group.get())] = {
        CLUSTER_OBJECT_TYPE_GROUP, name, node_ids[narrow(text)],    state,
        ids_of(preferred),         "",   properties_of(group.get())};
  }
  for (const std::string& name : names_of(cluster, CLUSTER_ENUM_RESOURCE)) {
    const Resource resource(OpenClusterResource(cluster, wide(name).c_str()));
    Known& known = objects[id_by_control(resource.get())] = {CLUSTER_OBJECT_TYPE_RESOURCE, name};
    DWORD cch = 1'000;
    known.state = static_cast<DWORD>(GetClusterResourceState(resource.get(), nullptr, nullptr, text, &cch));
    known.parent = group_ids[narrow(text)];
    known.owners = ids_of(all_names(ClusterResourceOpenEnum(resource.get(), CLUSTER_RESOURCE_ENUM_NODES),
                                    ClusterResourceEnum, ClusterResourceCloseEnum));
    EXPECT_EQ(GetClusterResourceDependencyExpression(resource.get(), text, &(cch = 1'000)), kSuccess);
    known.needs = narrow(text);
    known.properties = properties_of(resource.get());
  }
  for (const std::string& name : names_of(cluster, CLUSTER_ENUM_NETWORK)) {
    const Network network(OpenClusterNetwork(cluster, wide(name).c_str()));
    objects[id_by_control(network.get())] = {CLUSTER_OBJECT_TYPE_NETWORK, name, "",
                                             static_cast<DWORD>(GetClusterNetworkState(network.get()))};
  }
  for (const std::string& name : names_of(cluster, CLUSTER_ENUM_NETINTERFACE)) {
    const NetInterface it(OpenClusterNetInterface(cluster, wide(name).c_str()));
    objects[id_by_control(it.get())] = {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, name,
                                        node_ids[name.substr(0, name.find(" - "))],
                                        static_cast<DWORD>(GetClusterNetInterfaceState(it.get()))};
  }
  return objects;
}

// ---- what the events say ----

std::string all_nodes(const Objects& objects) {
  std::vector<std::string> ids;  // of one digit, so in their order
  for (const auto& [id, known] : objects)
    if (known.type == CLUSTER_OBJECT_TYPE_NODE) ids.push_back(id);
  return multi_sz(ids);
}

void follow(const ToldV2& event, Objects& objects) {
  const auto is = [&](DWORD type, LONGLONG flag) { return event.type == type && event.flag == flag; };
  const auto is_any = [&](LONGLONG of_node, LONGLONG of_group, LONGLONG of_resource) {
    return is(CLUSTER_OBJECT_TYPE_NODE, of_node) || is(CLUSTER_OBJECT_TYPE_GROUP, of_group) ||
           is(CLUSTER_OBJECT_TYPE_RESOURCE, of_resource);
  };
  const auto add = [&](Known known) { EXPECT_TRUE(objects.emplace(event.id, std::move(known)).second) << event; };
  if (is(CLUSTER_OBJECT_TYPE_CLUSTER, CLUSTER_CHANGE_CLUSTER_NODE_ADDED_V2))
    return add({CLUSTER_OBJECT_TYPE_NODE, event.name, "", as<DWORD>(event.buffer)});
  if (is(CLUSTER_OBJECT_TYPE_CLUSTER, CLUSTER_CHANGE_CLUSTER_GROUP_ADDED_V2))
    return add({CLUSTER_OBJECT_TYPE_GROUP, event.name, event.parent_id, ClusterGroupOffline, multi_sz({})});
  if (is(CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_RESOURCE_ADDED_V2))
    return add(
        {CLUSTER_OBJECT_TYPE_RESOURCE, event.name, text_in(event.buffer), ClusterResourceOffline, all_nodes(objects)});
  if (is(CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_NETINTERFACE_ADDED_V2))
    return add(
        {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, event.name, text_in(event.buffer), ClusterNetInterfaceUnavailable});
  if (is(CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_GROUP_LOST_V2)) return;  // may follow its eviction

  ASSERT_TRUE(objects.contains(event.id)) << "of an object that is not there: " << event;
  Known& known = objects[event.id];
  known.name = event.name;
  if (is_any(CLUSTER_CHANGE_NODE_STATE_V2, CLUSTER_CHANGE_GROUP_STATE_V2, CLUSTER_CHANGE_RESOURCE_STATE_V2) ||
      is(CLUSTER_OBJECT_TYPE_NETWORK, CLUSTER_CHANGE_NETWORK_STATE_V2) ||
      is(CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, CLUSTER_CHANGE_NETINTERFACE_STATE_V2))
    known.state = as<DWORD>(event.buffer);
  else if (is_any(0, CLUSTER_CHANGE_GROUP_OWNER_NODE_V2, CLUSTER_CHANGE_RESOURCE_OWNER_GROUP_V2))
    known.parent = text_in(event.buffer);
  else if (is_any(0, CLUSTER_CHANGE_GROUP_PREFERRED_OWNERS_V2, CLUSTER_CHANGE_RESOURCE_POSSIBLE_OWNERS_V2))
    known.owners = event.buffer;
  else if (is_any(0, 0, CLUSTER_CHANGE_RESOURCE_DEPENDENCIES_V2))
    known.needs = text_in(event.buffer);
  else if (is_any(CLUSTER_CHANGE_NODE_COMMON_PROPERTY_V2, CLUSTER_CHANGE_GROUP_COMMON_PROPERTY_V2,
                  CLUSTER_CHANGE_RESOURCE_COMMON_PROPERTY_V2))
    note(known.properties, event.buffer);
  else if (is_any(CLUSTER_CHANGE_NODE_DELETED_V2, CLUSTER_CHANGE_GROUP_DELETED_V2,
                  CLUSTER_CHANGE_RESOURCE_DELETED_V2) ||
           is(CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, CLUSTER_CHANGE_NETINTERFACE_DELETED_V2))
    objects.erase(event.id);
}

// No event tells the properties with which an object begins. A program reads them once.
void expect_same(Objects& rebuilt, const Objects& enumerated) {
  for (const auto& [id, known] : rebuilt) EXPECT_TRUE(enumerated.contains(id)) << known.name << " is gone";
  for (const auto& [id, is] : enumerated) {
    ASSERT_TRUE(rebuilt.contains(id)) << is.name << " is missing";
    Known& seems = rebuilt[id];
    seems.properties.insert(is.properties.begin(), is.properties.end());
    EXPECT_EQ(std::tie(seems.type, seems.name, seems.parent, seems.state, seems.owners, seems.needs),
              std::tie(is.type, is.name, is.parent, is.state, is.owners, is.needs));
    for (const auto& [name, bytes] : is.properties)
      EXPECT_EQ(seems.properties[name], bytes) << name << " of " << is.name;
  }
}

// ---- random changes ----

// Many calls are refused, and that is as good.
class Changer {
 public:
  Changer(World& world, unsigned seed) : world_(world), random_(seed) {}

  void change() {
    const HCLUSTER cluster = world_.cluster();
    const std::string node_name = any(CLUSTER_ENUM_NODE), name = "X" + std::to_string(++made_);
    const Node node(OpenClusterNode(cluster, wide(node_name).c_str()));
    const Group group = any_group(), other_group = any_group();
    const Resource resource = any_resource(), other = any_resource();
    HNODE preferred = node.get();
    switch (below(36)) {
      case 0:
        return (void)world_.group(name);
      case 1:
      case 2:
      case 3:
        return (void)world_.resource(group.get(), name);
      case 4:
        return (void)DestroyClusterGroup(group.get());
      case 5:
        return (void)DeleteClusterResource(resource.get());
      case 6:
      case 7:
        return (void)OnlineClusterGroup(group.get(), nullptr);
      case 8:
        return (void)OfflineClusterGroup(group.get());
      case 9:
        return (void)MoveClusterGroup(group.get(), below(2) == 0 ? node.get() : nullptr);
      case 10:
        return (void)OnlineClusterResource(resource.get());
      case 11:
        return (void)OfflineClusterResource(resource.get());
      case 12:
        return (void)FailClusterResource(resource.get());
      case 13:
        return (void)ChangeClusterResourceGroup(resource.get(), group.get());
      case 14:
        return (void)AddClusterResourceDependency(resource.get(), other.get());
      case 15:
        return (void)SetClusterResourceDependencyExpression(resource.get(), wide("").c_str());
      case 16:
        return (void)(below(2) == 0 ? AddClusterResourceNode : RemoveClusterResourceNode)(resource.get(), node.get());
      case 17:
        return (void)SetClusterGroupNodeList(group.get(), below(2), &preferred);
      case 18:
        return (void)SetClusterGroupName(group.get(), wide(name).c_str());
      case 19:
        return (void)SetClusterResourceName(resource.get(), wide(name).c_str());
      case 20:
        return (void)PauseClusterNodeEx(node.get(), static_cast<BOOL>(below(2)), 0, nullptr);
      case 21:
        return (void)ResumeClusterNodeEx(node.get(), FailbackGroupsImmediately, 0);
      case 22:
        return world_.set_number(group.get(), "LockedFromMoving", below(4) / 3);
      case 23:
        return (void)AddClusterGroupDependency(group.get(), other_group.get());
      case 24:
        return (void)AddResourceToClusterSharedVolumes(resource.get());
      case 25:
        return add_or_evict(node.get(), name);
      case 26:
        return standing_faults_.push_back(fail_interface("C1", node_name + " - Ethernet 2"));
      case 27:
        return cut_second_network(node_name);
      case 28:
      case 29:
        return repair_one_fault();
      case 30:
        return isolate_or_bring_back(node_name);
      case 31:
        return lock(any(CLUSTER_ENUM_RESOURCE));
      case 32:
        return (void)PauseClusterNodeEx(node.get(), TRUE, CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR,
                                        nullptr);
      case 33:
      case 34:
        return keep_apart(name, group.get(), other_group.get());
      default:
        return lose_or_bring_back(node_name);
    }
  }

 private:
  DWORD below(std::size_t count) { return static_cast<DWORD>(random_() % count); }
  std::string any(DWORD type) {
    const auto names = names_of(world_.cluster(), type);
    return names.empty() ? std::string() : names[below(names.size())];
  }
  Group any_group() { return Group(OpenClusterGroup(world_.cluster(), wide(any(CLUSTER_ENUM_GROUP)).c_str())); }
  Resource any_resource() {
    return Resource(OpenClusterResource(world_.cluster(), wide(any(CLUSTER_ENUM_RESOURCE)).c_str()));
  }

  void lock(const std::string& resource) {
    standing_faults_.push_back(take_down("C1", {.name = resource, .step = faults::Step::Lock}));
  }
  void keep_apart(const std::string& rule, HGROUP one, HGROUP other) {
    ClusterCreateAffinityRule(world_.cluster(), wide(rule).c_str(), CLUS_AFFINITY_RULE_DIFFERENT_NODE);
    for (const HGROUP group : {one, other}) ClusterAddGroupToAffinityRule(world_.cluster(), wide(rule).c_str(), group);
  }

  // At most one node is down, so the quorum stays.
  void lose_or_bring_back(const std::string& node) {
    if (!isolating_.empty()) return isolate_or_bring_back(node);
    auto faults = *engine::Faults::open(config::system_environment(), "C1");
    if (down_.empty() ? !!faults.lose(node) : !!faults.bring_back(down_)) down_ = down_.empty() ? node : "";
  }
  void isolate_or_bring_back(const std::string& node) {
    if (!down_.empty()) return lose_or_bring_back(node);
    if (isolating_.empty())
      isolating_ = {fail_interface("C1", node + " - Ethernet"), fail_interface("C1", node + " - Ethernet 2")};
    else
      EXPECT_TRUE(repair("C1", std::exchange(isolating_, {})));
  }

  // The first network keeps the nodes together.
  void cut_second_network(const std::string& node) {
    const auto nodes = below(2) == 0 ? std::vector{node} : std::vector<std::string>();
    standing_faults_.push_back(cut_network("C1", "Cluster Network 2", nodes));
  }
  void repair_one_fault() {
    if (standing_faults_.empty()) return;
    const auto fault = standing_faults_.begin() + static_cast<std::ptrdiff_t>(below(standing_faults_.size()));
    repair("C1", {*fault});  // it may have gone with its node
    standing_faults_.erase(fault);
  }

  void add_or_evict(HNODE node, const std::string& name) {
    if (!down_.empty() || !isolating_.empty()) return;
    if (names_of(world_.cluster(), CLUSTER_ENUM_NODE).size() > 3)
      EvictClusterNode(node);
    else
      world_.code_of(AddClusterNode(world_.cluster(), wide(name).c_str(), nullptr, nullptr));
  }

  World& world_;
  std::mt19937 random_;
  int made_ = 0;
  std::string down_;
  std::vector<std::uint32_t> isolating_, standing_faults_;  // numbers: of one node; of locks and the second network
};

class WorldOfTwoNetworks : public World {
 public:
  WorldOfTwoNetworks() {
    Request request("C1", {"N1", "N2", "N3"}, {{"10.0.0.10", 24}, {"10.0.2.10", 24}});
    cluster_ = create(request);
  }
};

class Rebuilt : public testing::TestWithParam<unsigned> {};

// Time changes things, too. So a picture counts only if no event lies between the two marks around it.
TEST_P(Rebuilt, from_events_alone_is_what_the_enumerations_say) {
  constexpr std::size_t kSteps = kSlow ? 40 : 100;
  const unsigned seed = lifecycle::variable_or("CLUS_SEED", 0) + GetParam();
  SCOPED_TRACE("seed " + std::to_string(seed));
  WorldOfTwoNetworks world;
  ASSERT_NE(world.cluster(), nullptr);
  if (seed % 3 == 1) world.slow_down();
  if (seed % 3 == 2) world.again(R"({"timeouts": {"online_ms": 3, "offline_ms": 3}})");
  NOTIFY_FILTER_AND_TYPE filters[] = {
      {CLUSTER_OBJECT_TYPE_CLUSTER, CLUSTER_CHANGE_CLUSTER_NODE_ADDED_V2 | CLUSTER_CHANGE_CLUSTER_GROUP_ADDED_V2},
      {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_ALL_V2},
      {CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_ALL_V2},
      {CLUSTER_OBJECT_TYPE_RESOURCE, CLUSTER_CHANGE_RESOURCE_ALL_V2},
      {CLUSTER_OBJECT_TYPE_NETWORK, CLUSTER_CHANGE_NETWORK_STATE_V2},
      {CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE,
       CLUSTER_CHANGE_NETINTERFACE_STATE_V2 | CLUSTER_CHANGE_NETINTERFACE_DELETED_V2}};
  const Key marks = make_key(Key(GetClusterKey(world.cluster(), KEY_ALL_ACCESS)), "Marks");
  Objects rebuilt = enumerate(world.cluster());
  const Port port(CreateClusterNotifyPortV2(kNoPort, world.cluster(), filters, 6, 0));
  ASSERT_EQ(RegisterClusterNotifyV2(port.get(), {CLUSTER_OBJECT_TYPE_REGISTRY, CLUSTER_CHANGE_REGISTRY_VALUE_V2},
                                    marks.get(), 0),
            kSuccess);

  std::vector<Objects> pictures;
  for (Changer changer(world, seed); pictures.size() < kSteps;) {
    changer.change();
    set_value(marks, "Before", static_cast<DWORD>(pictures.size()));
    pictures.push_back(enumerate(world.cluster()));
    set_value(marks, "After", static_cast<DWORD>(pictures.size()));
  }

  std::size_t step = 0, compared = 0;
  bool is_still = false;
  for (const ToldV2& event : heard_by(port.get())) {
    const bool is_mark = event.type == CLUSTER_OBJECT_TYPE_REGISTRY;
    SCOPED_TRACE("step " + std::to_string(step));
    if (!is_mark) follow(event, rebuilt);
    if (is_mark && event.id == "After" && is_still) expect_same(rebuilt, pictures.at(step)), ++compared;
    if (is_mark && event.id == "After") ++step;
    is_still = is_mark && event.id == "Before";
    if (HasFailure()) return;
  }
  EXPECT_EQ(step, kSteps);
  EXPECT_GT(compared, kSteps / 3);
}
INSTANTIATE_TEST_SUITE_P(seeds, Rebuilt, testing::Range(0u, lifecycle::variable_or("CLUS_SEEDS", on_site() ? 3 : 9)));

// A port for one kind of object loads less of the cluster. A restart may change a value while it is compared.
class RebuiltFromOneFlag : public testing::TestWithParam<unsigned> {};

TEST_P(RebuiltFromOneFlag, has_the_common_properties_that_the_control_codes_give) {
  const unsigned seed = lifecycle::variable_or("CLUS_SEED", 0) + GetParam();
  SCOPED_TRACE("seed " + std::to_string(seed));
  WorldOfTwoNetworks world;
  ASSERT_NE(world.cluster(), nullptr);
  for (const char* node : {"N1", "N2", "N3"}) {
    const HGROUP group = world.group(std::string("On ") + node);
    world.resource(group, std::string("App on ") + node);
    ASSERT_EQ(OnlineClusterGroup(group, world.node(node)), kSuccess);
  }
  world.rule("Apart", CLUS_AFFINITY_RULE_DIFFERENT_NODE,
             {world.open_group("On N1"), world.open_group("On N2"), world.open_group("On N3")});
  std::vector<std::pair<DWORD, Port>> ports;
  for (NOTIFY_FILTER_AND_TYPE filter :
       {NOTIFY_FILTER_AND_TYPE{CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_COMMON_PROPERTY_V2},
        {CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_COMMON_PROPERTY_V2},
        {CLUSTER_OBJECT_TYPE_RESOURCE, CLUSTER_CHANGE_RESOURCE_COMMON_PROPERTY_V2}})
    ports.emplace_back(filter.dwObjectType, CreateClusterNotifyPortV2(kNoPort, world.cluster(), &filter, 1, 0));

  Objects followed = enumerate(world.cluster());
  Changer changer(world, seed);
  for (int step = 0; step < (kSlow ? 20 : 60); ++step) {
    SCOPED_TRACE("step " + std::to_string(step));
    changer.change();
    Objects enumerated;
    const auto agree = [&] {
      enumerated = enumerate(world.cluster());
      for (const auto& [type, port] : ports)
        for (const ToldV2& event : heard_by(port.get()))
          if (followed.contains(event.id)) note(followed[event.id].properties, event.buffer);
      std::erase_if(followed, [&](const auto& each) { return !enumerated.contains(each.first); });
      followed.insert(enumerated.begin(), enumerated.end());          // a program reads a new object once
      return std::ranges::all_of(enumerated, [&](const auto& each) {  // events also have a key's other values
        return std::ranges::includes(followed[each.first].properties, each.second.properties);
      });
    };
    if (wait_until(agree)) continue;
    for (const auto& [id, is] : enumerated)
      for (const auto& [name, bytes] : is.properties)
        ASSERT_EQ(followed[id].properties[name], bytes) << name << " of " << is.name;
  }
}
INSTANTIATE_TEST_SUITE_P(seeds, RebuiltFromOneFlag,
                         testing::Range(0u, lifecycle::variable_or("CLUS_SEEDS", on_site() ? 2 : 9)));

}  // namespace
}  // namespace clus::test
