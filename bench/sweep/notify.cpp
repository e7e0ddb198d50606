// Many ports, and many registrations and events at one port.
#include "scene.hpp"

namespace clus::bench {
namespace {

constexpr DWORD kPatience_ms = 10'000;
constexpr NOTIFY_FILTER_AND_TYPE kGroupStates{CLUSTER_OBJECT_TYPE_GROUP, CLUSTER_CHANGE_GROUP_STATE_V2};

HCHANGE new_port() { return static_cast<HCHANGE>(INVALID_HANDLE_VALUE); }

HCHANGE open_v2(Scene& s, NOTIFY_FILTER_AND_TYPE filter) {
  return CreateClusterNotifyPortV2(new_port(), s.cluster, &filter, 1, 0);
}

DWORD hear_v2(Scene& s, HCHANGE port) {
  DWORD_PTR key = 0;
  NOTIFY_FILTER_AND_TYPE filter = {};
  WCHAR id[260], parent[260], name[260], type[260];
  DWORD cch[] = {260, 260, 260, 260};
  return GetClusterNotifyV2(port, &key, &filter, s.as<BYTE>(), s.room(), id, &cch[0], parent, &cch[1], name, &cch[2],
                            type, &cch[3], kPatience_ms);
}

void many_ports(Scene& s) {
  HGROUP group = s.group("Role");
  std::vector<HCHANGE> all(s.n);
  s.each("CreateClusterNotifyPortV2", [&](int i) { return all[i] = open_v2(s, kGroupStates); });
  s.each("GetNotifyEventHandle", [&](int i) { return GetNotifyEventHandle(all[i], s.as<HANDLE>()); });
  OnlineClusterGroup(group, nullptr);
  s.each("each hears one event", [&](int i) { return hear_v2(s, all[i]); });
  s.each("CloseClusterNotifyPort", [&](int i) { return holds(CloseClusterNotifyPort(all[i])); });
}

void one_port(Scene& s) {
  const auto groups = s.groups("G");
  HCHANGE port = nullptr;
  s.once("CreateClusterNotifyPort",
         [&] { return port = CreateClusterNotifyPort(new_port(), s.cluster, CLUSTER_CHANGE_NODE_STATE, 0); });
  HCHANGE port_v2 = open_v2(s, {CLUSTER_OBJECT_TYPE_NODE, CLUSTER_CHANGE_NODE_STATE_V2});
  s.each("RegisterClusterNotify",
         [&](int i) { return RegisterClusterNotify(port, CLUSTER_CHANGE_GROUP_STATE, groups[i], i); });
  s.each("RegisterClusterNotifyV2",
         [&](int i) { return RegisterClusterNotifyV2(port_v2, kGroupStates, groups[i], i); });
  s.prepare([&](int i) { return OnlineClusterGroup(groups[i], nullptr); });
  s.each("GetClusterNotify", [&](int) {
    DWORD_PTR key = 0;
    DWORD filter = 0;
    return GetClusterNotify(port, &key, &filter, s.text.data(), s.room(), kPatience_ms);
  });
  s.each("GetClusterNotifyV2", [&](int) { return hear_v2(s, port_v2); });
  s.prepare([&](int i) { return OfflineClusterGroup(groups[i]); });
  s.each("GetClusterNotifyV2, before any other port", [&](int) { return hear_v2(s, port_v2); });
  s.each("close the registered handles", [&](int i) { return holds(CloseClusterGroup(groups[i])); });
  CloseClusterNotifyPort(port);
  CloseClusterNotifyPort(port_v2);
  s.prepare(
      [&](int i) { return CreateClusterResourceType(s.cluster, s.name("T", i), u"Type", u"t.dll", 5'000, 60'000); });
  port_v2 = open_v2(s, kGroupStates);
  s.each("RegisterClusterResourceTypeNotifyV2", [&](int i) {
    return RegisterClusterResourceTypeNotifyV2(port_v2, s.cluster, CLUSTER_CHANGE_RESOURCE_TYPE_DELETED_V2,
                                               s.name("T", i), i);
  });
  CloseClusterNotifyPort(port_v2);
}

}  // namespace

std::vector<Script> notify_scripts() { return {{"ports", many_ports}, {"one port", one_port}}; }

}  // namespace clus::bench
