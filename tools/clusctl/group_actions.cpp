#include <algorithm>
#include <cstring>

#include "actions.hpp"
#include "change.hpp"
#include "failure.hpp"
#include "outcomes.hpp"
#include "print.hpp"
#include "relations.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

void prefer(HCLUSTER cluster, HGROUP group, const std::vector<std::string>& names) {
  std::vector<Node> nodes;
  std::vector<HNODE> handles;
  for (const auto& name : names) {
    nodes.push_back(open_node(cluster, name));
    handles.push_back(nodes.back().get());
  }
  check(SetClusterGroupNodeList(group, static_cast<DWORD>(handles.size()), handles.data()));
}

// The node that is named behind the group; null: none is.
Node destination(const Call& call, HCLUSTER cluster) {
  return call.words.size() > 1 ? open_node(cluster, call.word(1)) : Node();
}

}  // namespace

int delete_group(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Group group = open_group(cluster.get(), call.word(0));
  const bool force = call.has("--force");
  const DWORD result = force ? DestroyClusterGroup(group.get()) : DeleteClusterGroup(group.get());
  if (result == ERROR_DIR_NOT_EMPTY && !force) throw failure(result, "It has resources; --force deletes them, too.");
  check(result);
  return kDone;
}

int online_group(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Group group = open_group(cluster.get(), call.word(0));
  const Node node = destination(call, cluster.get());
  const bool empty = call.has("--wait") && resources_of(group.get()).empty();
  return finish_change(call, cluster.get(), OnlineClusterGroup(group.get(), node.get()), {call.word(0)},
                       [&] { return empty || has_reached(group.get(), CLUSAPI_GOAL_ONLINE); });
}

int offline_group(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Group group = open_group(cluster.get(), call.word(0));
  return finish_change(call, cluster.get(), OfflineClusterGroup(group.get()), {call.word(0)},
                       [&] { return has_reached(group.get(), CLUSAPI_GOAL_OFFLINE); });
}

int move_group(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Group group = open_group(cluster.get(), call.word(0));
  const Node node = destination(call, cluster.get());
  const int status = finish_change(call, cluster.get(), MoveClusterGroup(group.get(), node.get()), {call.word(0)},
                                   [&] { return has_left(group.get(), CLUSAPI_GOAL_MOVED); });
  if (call.has("--wait")) warn_if_failed(group.get());
  return status;
}

int group_owners(const Call& call) {
  const Cluster cluster = open_cluster(call.cluster);
  const Group group = open_group(cluster.get(), call.word(0));
  std::vector<std::string> owners = preferred_owners(group.get());
  const auto drop = [&](const std::string& name) {
    std::erase_if(owners, [&](const auto& each) { return same_name(each, name); });
  };
  const bool changes = call.has("--set") || call.has("--add") || call.has("--remove") || call.has("--clear");
  if (call.has("--set") || call.has("--clear")) owners = call.list("--set");
  for (const auto& name : call.list("--add")) {
    drop(name);
    owners.push_back(name);
  }
  for (const auto& name : call.list("--remove")) {
    open_node(cluster.get(), name);  // says when there is none
    drop(name);
  }
  if (changes) {
    prefer(cluster.get(), group.get(), owners);
  } else if (call.has("--json")) {
    print_json(owners);
  } else {
    print_names(owners);
  }
  return kDone;
}

}  // namespace clusctl
