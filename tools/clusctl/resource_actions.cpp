#include <algorithm>
#include <cstdio>
#include <functional>
#include <map>

#include "actions.hpp"
#include "base/contains.hpp"
#include "change.hpp"
#include "failure.hpp"
#include "model/catalog/standard_types.hpp"
#include "print.hpp"
#include "properties.hpp"
#include "relations.hpp"
#include "states.hpp"
#include "task_options.hpp"
#include "tasks/parts.hpp"
#include "tasks/waiting.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

int change(const Call& call, DWORD (*begin)(HRESOURCE), DWORD goal) {
  const Handle cluster = open_cluster(call.cluster);
  const Handle resource = open_resource(cluster.cluster(), call.word(0));
  const std::string group = clus::client::group_of(resource.resource());
  const DWORD result = begin(resource.resource());
  if (result == ERROR_INVALID_STATE) {
    Failure failed = failure(result);
    const auto state = GetClusterResourceState(resource.resource(), nullptr, nullptr, nullptr, nullptr);
    failed.hint = "Resource \"" + resource.name() + "\" is " + state_name(state) + '.';
    throw Failure(std::move(failed));
  }
  return finish_change(call, cluster.cluster(), result, {group},
                       [&] { return goal == CLUSAPI_GOAL_SETTLED || clus::tasks::has_reached(resource, goal); });
}

// Returns dummy values for the private properties that a resource needs in order to start, for `resource create
// --placeholders`. A disk gets a DiskPath, because a described computer would not see a made-up ID.
tasks::Settings placeholders_for(const Handle& resource, const std::string& type, const std::string& name) {
  const clus::model::StandardType* const known = clus::model::find_standard_type(type);
  if (known == nullptr || clus::model::is_address_type(type)) return {};
  const std::string id = resource.id();
  const std::map<std::string, std::string> special{
      {"CommandLine", name + ".exe"},      {"CurrentDirectory", "C:\\"},
      {"ScriptFilepath", name + ".vbs"},   {"VmID", id},
      {"SharePath", R"(\\FILES\Witness)"}, {"DnsName", 'N' + id.substr(id.rfind('-') + 1)}};
  tasks::Settings settings;
  for (const clus::model::AnyOf& any_of : known->required) {
    const std::string property = *std::find_if(any_of.rbegin(), any_of.rend(), std::identity());
    settings.push_back({property, special.contains(property) ? special.at(property) : name});
  }
  return settings;
}

void let_run_on(HCLUSTER cluster, HRESOURCE resource, const std::string& node) {
  const DWORD result = AddClusterResourceNode(resource, open_node(cluster, node).node());
  if (result != ERROR_OBJECT_ALREADY_EXISTS) check(result);
}

}  // namespace

int create_resource(const Call& call) {
  for (const char* needed : {"--group", "--type"}) {
    if (!call.has(needed)) throw WrongUsage{std::string(needed) + " is missing", call.command->words};
  }
  const Handle cluster = open_cluster(call.cluster);
  const Handle group = open_group(cluster.cluster(), call.text("--group"));
  const std::vector<Handle> needs = open_listed(cluster.cluster(), Kind::Resource, call.texts("--needs"));
  const std::string type = call.text("--type");
  const Handle resource = [&] {
    try {
      return tasks::create_resource(group, type, call.word(0));
    } catch (const Failure& failed) {
      fail_to_open(failed, cluster.cluster(), Kind::Type, type);
    }
  }();
  try {
    for (const auto& each : needs) check(AddClusterResourceDependency(resource.resource(), each.resource()));
    if (call.has("--placeholders")) tasks::set_private(resource, placeholders_for(resource, type, call.word(0)));
    if (call.has("--set"))
      set_properties(Target(cluster.cluster(), Kind::Resource, call.word(0)), Which::Private, call.texts("--set"));
  } catch (...) {
    DeleteClusterResource(resource.resource());  // leave no half-configured resource behind
    throw;
  }
  return kDone;
}

int delete_resource(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  const DWORD result = DeleteClusterResource(open_resource(cluster.cluster(), call.word(0)).resource());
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
  const Handle cluster = open_cluster(call.cluster);
  const Handle resource = open_resource(cluster.cluster(), call.word(0));
  CLUS_MAINTENANCE_MODE_INFO mode{call.has("--off") ? FALSE : TRUE};
  const DWORD result = ClusterResourceControl(resource.resource(), nullptr, CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE,
                                              &mode, sizeof mode, nullptr, 0, nullptr);
  if (result == ERROR_INVALID_FUNCTION)
    throw failure(result, "Only disks, and the applications, services and scripts of a real cluster, have this mode.");
  check(result);
  return kDone;
}

int move_resource(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  const Handle resource = open_resource(cluster.cluster(), call.word(0));
  tasks::change_group(task_caller(), resource, open_group(cluster.cluster(), call.word(1)));
  return kDone;
}

int resource_owners(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  const Handle resource = open_resource(cluster.cluster(), call.word(0));
  std::vector<std::string> wanted = node_names(cluster.cluster(), call.filled_list("--set"));
  for (const auto& node : node_names(cluster.cluster(), call.list("--add"))) wanted.push_back(node);
  std::vector<std::string> unwanted = node_names(cluster.cluster(), call.list("--remove"));
  for (const auto& node : wanted) let_run_on(cluster.cluster(), resource.resource(), node);
  if (call.has("--set")) {
    for (const auto& node : possible_owners(resource.resource()))
      if (!clus::contains(wanted, node) && !clus::contains(unwanted, node)) unwanted.push_back(node);
  }
  for (const auto& node : unwanted) {
    check(RemoveClusterResourceNode(resource.resource(), open_node(cluster.cluster(), node).node()));
  }
  if (call.has("--set") || call.has("--add") || call.has("--remove")) return kDone;
  const std::vector<std::string> owners = possible_owners(resource.resource());
  if (call.has("--json")) {
    print_json(owners);
  } else {
    print_names(owners);
  }
  return kDone;
}

int resource_dependencies(const Call& call) {
  const Handle cluster = open_cluster(call.cluster);
  const Handle resource = open_resource(cluster.cluster(), call.word(0));
  const std::vector<Handle> more = open_listed(cluster.cluster(), Kind::Resource, call.texts("--add"));
  const std::vector<Handle> fewer = open_listed(cluster.cluster(), Kind::Resource, call.texts("--remove"));
  if (call.has("--set")) {
    check(SetClusterResourceDependencyExpression(resource.resource(), wide(call.text("--set")).c_str()));
  }
  for (const auto& each : more) check(AddClusterResourceDependency(resource.resource(), each.resource()));
  for (const auto& each : fewer) check(RemoveClusterResourceDependency(resource.resource(), each.resource()));
  if (call.has("--set") || !more.empty() || !fewer.empty()) return kDone;
  const std::string dependencies = dependencies_of(cluster.cluster(), resource.resource());
  if (call.has("--json"))
    print_json(dependencies);
  else if (!dependencies.empty())
    std::puts(one_line(dependencies).c_str());
  return kDone;
}

}  // namespace clusctl
