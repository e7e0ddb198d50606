#include "actions.hpp"
#include "change.hpp"
#include "failure.hpp"
#include "faults.h"
#include "text.hpp"

namespace clusctl {
namespace {

// A fault happens at once; what follows from it takes its time.
int finish(const Call& call, DWORD result) {
  if (result != ERROR_SUCCESS) {
    const Failure failed = failure_for(result, fault_cause());
    const Cluster cluster(OpenCluster(call.cluster.empty() ? nullptr : wide(call.cluster).c_str()));
    if (cluster) fail_to_open(failed, cluster.get(), Kind::Node, call.word(0));
    fail_to_open_cluster(failed, call.cluster);
  }
  if (!call.has("--wait")) return kDone;
  return finish_change(call, open_cluster(call.cluster).get(), ERROR_SUCCESS, {}, [] { return true; });
}

const char* cluster_of(const Call& call) { return call.cluster.empty() ? nullptr : call.cluster.c_str(); }

}  // namespace

int lose_node(const Call& call) {
  const auto take_down = call.has("--graceful") ? fault_stop_node : fault_lose_node;
  return finish(call, take_down(cluster_of(call), call.word(0).c_str()));
}

int bring_node_back(const Call& call) {
  const auto bring_up = call.has("--force") ? fault_force_node_up : fault_bring_node_back;
  return finish(call, bring_up(cluster_of(call), call.word(0).c_str()));
}

int cut_quorum(const Call& call) { return finish(call, fault_cut_quorum(cluster_of(call))); }

int restore_quorum(const Call& call) {
  return finish(call, fault_restore_quorum(cluster_of(call), call.has("--force") ? TRUE : FALSE));
}

}  // namespace clusctl
