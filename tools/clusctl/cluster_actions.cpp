#include "actions.hpp"
#include "clusters.hpp"
#include "failure.hpp"
#include "forming.hpp"
#include "print.hpp"
#include "session.hpp"
#include "text.h"

namespace clusctl {

int list_clusters(const Call& call) {
  Json all = Json::array();
  const bool json = call.has("--json");
  for (const auto& each : read_clusters()) {
    const Json quorum = json ? Json(each.quorum) : Json(each.quorum ? "Held" : "Lost");
    all.push_back({{"name", each.name}, {"quorum", quorum}, {"nodes", each.nodes}, {"nodesUp", each.nodes_up}});
  }
  if (json)
    print_json(all);
  else
    print_table(columns_of(Kind::Cluster, true), all);
  return kDone;
}

int create_cluster(const Call& call) {
  const std::vector<std::string> nodes = call.list("--node");
  if (nodes.empty()) throw WrongUsage{"--node is missing", call.command->words};
  if (is_terminal(stdout))
    form_on_terminal({call.word(0), nodes, call.list("--ip"), call.has("--distributed")});
  else
    form_cluster(call.word(0), nodes, call.list("--ip"), call.has("--distributed"));
  return kDone;
}

int destroy_cluster(const Call& call) {
  if (call.has("--force")) {
    try {
      Session().request("cluster discard", call.word(0));
      return kDone;
    } catch (const Failure& failed) {
      if (failed.code != ERROR_INVALID_STATE) fail_to_open_cluster(failed, call.word(0));
    }
  }
  const Cluster cluster = open_cluster(call.word(0));
  const FromAnywhere anywhere;  // so that roles are no obstacle
  check(DestroyCluster(cluster.get(), nullptr, nullptr, TRUE));
  return kDone;
}

}  // namespace clusctl
