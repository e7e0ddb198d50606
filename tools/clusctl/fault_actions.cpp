#include "actions.hpp"
#include "change.hpp"
#include "session.hpp"
#include "text.hpp"

namespace clusctl {
namespace {

// A fault happens at once; what follows from it takes its time.
int cause_fault(const Call& call, const char* operation, const Json& arguments) {
  try {
    Session().request(operation, call.cluster, arguments);
  } catch (const Failure& refused) {
    const bool has_hint = refused.code == ERROR_CLUSTER_NODE_NOT_FOUND;  // which tells more than the cause
    const Failure failed = has_hint ? failure_for(refused.code, nullptr) : refused;
    const Cluster cluster(OpenCluster(call.cluster.empty() ? nullptr : wide(call.cluster).c_str()));
    if (cluster) fail_to_open(failed, cluster.get(), Kind::Node, call.word(0));
    fail_to_open_cluster(failed, call.cluster);
  }
  if (!call.has("--wait")) return kDone;
  return finish_change(call, open_cluster(call.cluster).get(), ERROR_SUCCESS, {}, [] { return true; });
}

}  // namespace

int lose_node(const Call& call) {
  return cause_fault(call, "node down", {{"node", call.word(0)}, {"graceful", call.has("--graceful")}});
}

int bring_node_back(const Call& call) {
  return cause_fault(call, "node up", {{"node", call.word(0)}, {"force", call.has("--force")}});
}

int cut_quorum(const Call& call) { return cause_fault(call, "quorum cut", Json::object()); }

int restore_quorum(const Call& call) { return cause_fault(call, "quorum restore", {{"force", call.has("--force")}}); }

}  // namespace clusctl
