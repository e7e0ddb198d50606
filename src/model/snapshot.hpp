#pragma once
// A cluster as facts that can be compared with those of another run: names replace ids, and registry values are hashed.
#include <map>
#include <string>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

struct SnapshotFact {
  // A State can change by itself after a failure. Only a program changes the others. A Hash means nothing to a reader.
  enum class Kind { State, Setting, Hash };
  Kind kind = Kind::State;
  std::string subject, value;
};

Result<std::vector<SnapshotFact>> read_snapshot(Context context, const std::string& cluster_id);

// What it would mean to take a node down now.
struct NodeImpact {
  std::vector<std::string> roles;              // that run there, and are neither starting nor failed
  std::map<std::string, std::string> unready;  // other nodes, each with a predicate such as "is down"
  std::vector<std::string> leaving;            // other nodes that are still up, but are shutting down
  bool is_up = false;
  bool loses_quorum = false;  // once those nodes have left, too
};

Result<NodeImpact> read_node_impact(Context context, const std::string& cluster_id, const std::string& node);

}  // namespace clus::model
