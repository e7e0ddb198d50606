// Control codes by family, for each kind of object, in a cluster of N groups, resources, sets, rules and types. The scenes of
// nodes, sets and disks have the codes that are about those.
#include "scene.hpp"

namespace clus::bench {
namespace {

// Sends a code to the object with this number.
using Send = std::function<DWORD(int number, DWORD code, void* in, DWORD cb)>;

struct Codes {
  DWORD id = 0, get = 0, get_read_only = 0, set = 0, get_private = 0, set_private = 0;
};

void send_families(Scene& s, const std::string& kind, const Codes& codes, const Send& send, const Text& property = {}) {
  const auto ask = [&](const char* family, DWORD code) {
    if (code != 0) s.each((kind + family).c_str(), [&](int i) { return send(i, code, nullptr, 0); });
  };
  const auto set = [&](const char* family, DWORD code, const Text& name) {
    if (code == 0) return;
    s.each((kind + family).c_str(), [&](int i) {
      auto list = number_property(name, 1 + i % 2);
      return send(i, code, list.data(), static_cast<DWORD>(list.size() * sizeof(DWORD)));
    });
  };
  ask(", its id", codes.id);
  ask(", get common properties", codes.get);
  ask(", get read-only properties", codes.get_read_only);
  set(", set common properties", codes.set, property);
  set(", set private properties", codes.set_private, u"Mine");
  ask(", get private properties", codes.get_private);
}

// Returns a Send for a function with a handle, and for its form with a reason.
Send sender(Scene& s, auto handle_of, auto plain, auto with_reason) {
  return [&s, handle_of, plain, with_reason](int i, DWORD code, void* in, DWORD cb) {
    return i % 2 ? plain(handle_of(i), nullptr, code, in, cb, s.text.data(), kRoom, s.room())
                 : with_reason(handle_of(i), nullptr, code, in, cb, s.text.data(), kRoom, s.room(), kReason);
  };
}

#define CLUS_CODES(KIND, id, set)                                                               \
  Codes {                                                                                       \
    id, CLUSCTL_##KIND##_GET_COMMON_PROPERTIES, CLUSCTL_##KIND##_GET_RO_COMMON_PROPERTIES, set, \
        CLUSCTL_##KIND##_GET_PRIVATE_PROPERTIES, CLUSCTL_##KIND##_SET_PRIVATE_PROPERTIES        \
  }

void of_resources(Scene& s) {
  std::vector<HRESOURCE> all(s.n);
  s.prepare([&](int i) { return all[i] = OpenClusterResource(s.cluster, s.name("G", i)); });
  const auto resource = [&](int i) { return all[i]; };
  const Send send = sender(s, resource, ClusterResourceControl, ClusterResourceControlEx);
  send_families(s, "resource", CLUS_CODES(RESOURCE, CLUSCTL_RESOURCE_GET_ID, CLUSCTL_RESOURCE_SET_COMMON_PROPERTIES),
                send, u"RestartThreshold");
  const Send as_user = sender(s, resource, ClusterResourceControlAsUser, ClusterResourceControlAsUserEx);
  s.each("resource, its failures", [&](int i) { return as_user(i, CLUSCTL_RESOURCE_GET_FAILURE_INFO, nullptr, 0); });
  WCHAR path[] = u"SOFTWARE\\Sweep";
  s.each("resource, add a checkpoint",
         [&](int i) { return send(i, CLUSCTL_RESOURCE_ADD_REGISTRY_CHECKPOINT, path, sizeof path); });
  s.each("resource, get checkpoints",
         [&](int i) { return send(i, CLUSCTL_RESOURCE_GET_REGISTRY_CHECKPOINTS, nullptr, 0); });
  s.each("resource, delete a checkpoint",
         [&](int i) { return send(i, CLUSCTL_RESOURCE_DELETE_REGISTRY_CHECKPOINT, path, sizeof path); });
}

void of_types(Scene& s) {
  s.prepare(
      [&](int i) { return CreateClusterResourceType(s.cluster, s.name("T", i), u"Type", u"t.dll", 5'000, 60'000); });
  const Send send = [&](int i, DWORD code, void* in, DWORD cb) {
    if (i % 2)
      return (i % 4 == 1 ? ClusterResourceTypeControl : ClusterResourceTypeControlAsUser)(
          s.cluster, s.name("T", i), nullptr, code, in, cb, s.text.data(), kRoom, s.room());
    return (i % 4 == 0 ? ClusterResourceTypeControlEx : ClusterResourceTypeControlAsUserEx)(
        s.cluster, s.name("T", i), nullptr, code, in, cb, s.text.data(), kRoom, s.room(), kReason);
  };
  send_families(s, "type", CLUS_CODES(RESOURCE_TYPE, CLUSCTL_RESOURCE_TYPE_GET_CLASS_INFO, 0), send);
}

void of_sets_and_rules(Scene& s) {
  std::vector<HGROUPSET> sets(s.n);
  s.prepare([&](int i) { return sets[i] = CreateClusterGroupSet(s.cluster, s.name("S", i)); });
  send_families(s, "set",
                {CLUSCTL_GROUPSET_GET_ID, CLUSCTL_GROUPSET_GET_COMMON_PROPERTIES,
                 CLUSCTL_GROUPSET_GET_RO_COMMON_PROPERTIES, CLUSCTL_GROUPSET_SET_COMMON_PROPERTIES},
                sender(
                    s, [&](int i) { return sets[i]; }, ClusterGroupSetControl, ClusterGroupSetControlEx),
                u"StartupCount");
  s.prepare([&](int i) { return ClusterCreateAffinityRule(s.cluster, s.name("R", i), CLUS_AFFINITY_RULE_SAME_NODE); });
  const Send send = [&](int i, DWORD code, void* in, DWORD cb) {
    return ClusterAffinityRuleControl(s.cluster, s.name("R", i), nullptr, code, in, cb, s.text.data(), kRoom, s.room());
  };
  send_families(s, "rule",
                {CLUSCTL_AFFINITYRULE_GET_ID, CLUSCTL_AFFINITYRULE_GET_COMMON_PROPERTIES,
                 CLUSCTL_AFFINITYRULE_GET_RO_COMMON_PROPERTIES, CLUSCTL_AFFINITYRULE_SET_COMMON_PROPERTIES},
                send, u"RuleType");
}

void of_the_rest(Scene& s) {
  send_families(s, "cluster", CLUS_CODES(CLUSTER, CLUSCTL_CLUSTER_GET_FQDN, CLUSCTL_CLUSTER_SET_COMMON_PROPERTIES),
                sender(
                    s, [&](int) { return s.cluster; }, ClusterControl, ClusterControlEx),
                u"ClusterLogLevel");
  send_families(s, "node", CLUS_CODES(NODE, CLUSCTL_NODE_GET_ID, 0),
                sender(
                    s, [&](int i) { return s.nodes[i % 3]; }, ClusterNodeControl, ClusterNodeControlEx));
  HNETWORK network = OpenClusterNetwork(s.cluster, u"Cluster Network 1");
  send_families(s, "network", CLUS_CODES(NETWORK, CLUSCTL_NETWORK_GET_ID, 0),
                sender(
                    s, [&](int) { return network; }, ClusterNetworkControl, ClusterNetworkControlEx));
  read_names(s, ClusterOpenEnum(s.cluster, CLUSTER_ENUM_NETINTERFACE), ClusterGetEnumCount, ClusterEnum,
             ClusterCloseEnum);
  HNETINTERFACE last = OpenClusterNetInterface(s.cluster, s.text.data());
  send_families(s, "interface", CLUS_CODES(NETINTERFACE, CLUSCTL_NETINTERFACE_GET_ID, 0),
                sender(
                    s, [&](int) { return last; }, ClusterNetInterfaceControl, ClusterNetInterfaceControlEx));
}

void control_codes(Scene& s) {
  const auto groups = s.groups("G");
  const Send send = sender(
      s, [&](int i) { return groups[i]; }, ClusterGroupControl, ClusterGroupControlEx);
  send_families(s, "group", CLUS_CODES(GROUP, CLUSCTL_GROUP_GET_ID, CLUSCTL_GROUP_SET_COMMON_PROPERTIES), send,
                u"FailoverThreshold");
  s.each("group, its failures", [&](int i) { return send(i, CLUSCTL_GROUP_GET_FAILURE_INFO, nullptr, 0); });
  of_resources(s);
  of_types(s);
  of_the_rest(s);
  of_sets_and_rules(s);
}

}  // namespace

std::vector<Script> control_scripts() { return {{"control codes", control_codes}}; }

}  // namespace clus::bench
