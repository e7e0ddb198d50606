#include <algorithm>
#include <cstdio>

#include "actions.hpp"
#include "change.hpp"
#include "failure.hpp"
#include "outcomes.hpp"
#include "print.hpp"
#include "properties.hpp"
#include "relations.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

std::string group_of(HRESOURCE resource) {
  std::string group;
  check(read_text(group, [&](WCHAR* buffer, DWORD* cch) {
    const auto state = GetClusterResourceState(resource, nullptr, nullptr, buffer, cch);
    return state == ClusterResourceStateUnknown ? GetLastError() : DWORD{ERROR_SUCCESS};
  }));
  return group;
}

int change(const Call& call, DWORD (*begin)(HRESOURCE), DWORD goal) {
  const Cluster cluster = open_cluster(call.cluster);
  const Resource resource = open_resource(cluster.get(), call.word(0));
  const std::string group = group_of(resource.get());
  return finish_change(call, cluster.get(), begin(resource.get()), {group},
                       [&] { return goal == CLUSAPI_GOAL_SETTLED || has_reached(resource.get(), goal); });
}

// A name may have commas itself. So a word is a list only if no resource is called so.
std::vector<Resource> open_all(HCLUSTER cluster, const std::vector<std::string>& words) {
  std::vector<Resource> resources;
  for (const auto& word : words) {
    std::vector<std::string> names = split_at_commas(word);
    if (names.empty() || (names.front() != word && Resource(OpenClusterResource(cluster, wide(word).c_str()))))
      names = {word};
    for (const auto& name : names) resources.push_back(open_resource(cluster, name));
  }
  return resources;
}

void let_run_on(HCLUSTER cluster, HRESOURCE resource, const std::string& node) {
  const DWORD result = AddClusterResourceNode(resource, open_node(cluster, node).get());
  if (result != ERROR_OBJECT_ALREADY_EXISTS) check(result);
}

}  // namespace

int create_resource(const Call& call) {
  for (const char* needed : {"--group", "--type"}) {
    if (!call.has(needed)) throw WrongUsage{std::string(needed) + " is missing", call.command->words};
  }
  const Cluster cluster = open_cluster(call.cluster);
  const Group group = open_group(cluster.get(), call.text("--group"));
  const std::vector<Resource> needs = open_all(cluster.get(), call.texts("--needs"));
  const std::string type = call.text("--type");
  const Resource resource(CreateClusterResource(group.get(), wide(call.word(0)).c_str(), wide(type).c_str(), 0));
  if (!resource) fail_to_open(failure(GetLastError()), cluster.get(), Kind::Type, type);
  try {
    for (const auto& each : needs) check(AddClusterResourceDependency(resource.get(), each.get()));
    if (call.has("--set"))
      set_properties(Target(cluster.get(), Kind::Resource, call.word(0)), Which::Private, call.texts("--set"));
  } catch (...) {
    DeleteClusterResource(resource.get());  // all of it is made, or nothing
    throw;
  }
  return kDone;
}

int delete_resource(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const DWORD result = DeleteClusterResource(open_resource(cluster.get(), call.word(0)).get());
  if (result == ERROR_INVALID_STATE) {
    throw failure(result, waiting_command(call, "resource offline") + " takes it offline.");
  }
  check(result);
  return kDone;
}

int online_resource(const Call& call) {
  return change(
      call, [](HRESOURCE resource) { return OnlineClusterResource(resource); }, CLUSAPI_GOAL_ONLINE);
}

int offline_resource(const Call& call) {
  return change(
      call, [](HRESOURCE resource) { return OfflineClusterResource(resource); }, CLUSAPI_GOAL_OFFLINE);
}

int fail_resource(const Call& call) {
  return change(
      call, [](HRESOURCE resource) { return FailClusterResource(resource); }, CLUSAPI_GOAL_SETTLED);
}

int restart_resource(const Call& call) {
  return change(
      call, [](HRESOURCE resource) { return RestartClusterResource(resource, 0); }, CLUSAPI_GOAL_ONLINE);
}

int maintain_resource(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Resource resource = open_resource(cluster.get(), call.word(0));
  CLUS_MAINTENANCE_MODE_INFO mode{call.has("--off") ? FALSE : TRUE};
  const DWORD result = ClusterResourceControl(resource.get(), nullptr, CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE, &mode,
                                              sizeof mode, nullptr, 0, nullptr);
  if (result == ERROR_INVALID_FUNCTION)
    throw failure(result, "Only disks, and the applications, services and scripts of a real cluster, have this mode.");
  check(result);
  return kDone;
}

int move_resource(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Resource resource = open_resource(cluster.get(), call.word(0));
  check(ChangeClusterResourceGroup(resource.get(), open_group(cluster.get(), call.word(1)).get()));
  return kDone;
}

int resource_owners(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Resource resource = open_resource(cluster.get(), call.word(0));
  const std::vector<std::string> wanted = call.list("--set");
  std::vector<std::string> unwanted = call.list("--remove");
  for (const char* option : {"--set", "--add", "--remove"}) {
    for (const auto& node : call.list(option)) open_node(cluster.get(), node);  // before anything is changed
  }
  for (const auto& node : wanted) let_run_on(cluster.get(), resource.get(), node);
  for (const auto& node : call.list("--add")) let_run_on(cluster.get(), resource.get(), node);
  if (!wanted.empty()) {
    for (const auto& node : possible_owners(resource.get())) {
      const bool stays =
          std::any_of(wanted.begin(), wanted.end(), [&](const auto& each) { return same_name(each, node); });
      if (!stays) unwanted.push_back(node);
    }
  }
  for (const auto& node : unwanted) {
    check(RemoveClusterResourceNode(resource.get(), open_node(cluster.get(), node).get()));
  }
  if (call.has("--set") || call.has("--add") || call.has("--remove")) return kDone;
  const std::vector<std::string> owners = possible_owners(resource.get());
  if (call.has("--json")) {
    print_json(owners);
  } else {
    print_names(owners);
  }
  return kDone;
}

int resource_dependencies(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Resource resource = open_resource(cluster.get(), call.word(0));
  const std::vector<Resource> more = open_all(cluster.get(), call.texts("--add"));
  const std::vector<Resource> fewer = open_all(cluster.get(), call.texts("--remove"));
  if (call.has("--set")) {
    check(SetClusterResourceDependencyExpression(resource.get(), wide(call.text("--set")).c_str()));
  }
  for (const auto& each : more) check(AddClusterResourceDependency(resource.get(), each.get()));
  for (const auto& each : fewer) check(RemoveClusterResourceDependency(resource.get(), each.get()));
  if (call.has("--set") || !more.empty() || !fewer.empty()) return kDone;
  const std::string dependencies = dependencies_of(cluster.get(), resource.get());
  if (call.has("--json"))
    print_json(dependencies);
  else if (!dependencies.empty())
    std::puts(one_line(dependencies).c_str());
  return kDone;
}

}  // namespace clusctl
