#include "random_changes.hpp"

#include <functional>
#include <string>
#include <vector>

#include "../lifecycle/api.hpp"

namespace clus::old_version {
namespace {

using lifecycle::Text;
using lifecycle::wide;

void set_text(HKEY key, const char* name, DWORD type, Text text) {
  text.append(type == REG_MULTI_SZ ? 2 : 1, 0);
  ClusterRegSetValue(key, wide(name).c_str(), type, reinterpret_cast<const BYTE*>(text.data()),
                     static_cast<DWORD>(text.size() * sizeof(WCHAR)));
  ClusterRegCloseKey(key);
}

}  // namespace

// Many calls are refused, or get a null handle. That is one of the things that may happen.
void change_at_random(HCLUSTER cluster, std::mt19937& random) {
  const auto any = [&](const char* prefix, unsigned count) {
    return wide(prefix + std::to_string(1 + random() % count));
  };
  const auto any_group = [&] {
    const Text name = any("G", 12);
    const HGROUP opened = OpenClusterGroup(cluster, name.c_str());
    return opened ? opened : CreateClusterGroup(cluster, name.c_str());
  };
  const HGROUP group = any_group(), other = any_group();
  const auto any_resource = [&] {
    const Text name = any("R", 24), type = wide(random() % 2 != 0 ? "Generic Service" : "Generic Application");
    const HRESOURCE opened = OpenClusterResource(cluster, name.c_str());
    return opened ? opened : CreateClusterResource(group, name.c_str(), type.c_str(), 0);
  };
  const HRESOURCE resource = any_resource(), provider = any_resource();
  const HNODE node = OpenClusterNode(cluster, any("k", 2).c_str());
  const Text name = any("S", 3);
  HGROUPSET set = OpenClusterGroupSet(cluster, name.c_str());
  if (!set) set = CreateClusterGroupSet(cluster, name.c_str());
  const std::vector<std::function<void()>> calls = {
      [&] { OnlineClusterGroup(group, node); },
      [&] { OfflineClusterGroup(group); },
      [&] { MoveClusterGroup(group, nullptr); },
      [&] { DestroyClusterGroup(group); },
      [&] { SetClusterGroupName(group, any("G", 12).c_str()); },
      [&] { FailClusterResource(resource); },
      [&] { DeleteClusterResource(resource); },
      [&] { ChangeClusterResourceGroup(provider, group), AddClusterResourceDependency(resource, provider); },
      [&] { PauseClusterNodeEx(node, TRUE, 0, nullptr); },
      [&] { ResumeClusterNodeEx(node, FailbackGroupsImmediately, 0); },
      [&] { ClusterAddGroupToGroupSet(set, group); },
      [&] { ClusterRemoveGroupFromGroupSet(group); },
      [&] { AddClusterGroupDependency(group, other); },
      [&] { ClusterCreateAffinityRule(cluster, name.c_str(), CLUS_AFFINITY_RULE_SAME_NODE); },
      [&] { ClusterAddGroupToAffinityRule(cluster, name.c_str(), group); },
      [&] { set_text(GetClusterGroupKey(group, KEY_ALL_ACCESS), "AntiAffinityClassNames", REG_MULTI_SZ, name); },
      [&] { set_text(GetClusterResourceKey(resource, KEY_ALL_ACCESS), "Name", REG_SZ, any("R", 24)); }};
  calls[random() % calls.size()]();
  CloseClusterGroupSet(set);
  CloseClusterNode(node);
  for (const HRESOURCE each : {resource, provider}) CloseClusterResource(each);
  for (const HGROUP each : {group, other}) CloseClusterGroup(each);
}

}  // namespace clus::old_version
