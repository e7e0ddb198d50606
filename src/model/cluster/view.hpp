#pragma once
// What most reads ask, decoded once and kept for as long as the store has not moved: the names of a cluster and the
// states of its nodes.
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/cluster_types.hpp"
#include "base/sync.hpp"
#include "base/windows_release.hpp"
#include "model/cluster/answer_cache.hpp"
#include "model/state/nodes/node_facts.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

class Disks;
struct GroupStatus;

struct NodeView {
  std::uint32_t number = 0;
  std::string name, key;          // key: folded first label
  NodeState state = NodeState::Down;
  std::uint32_t vote = 1;         // what it counts now
  std::uint32_t serial = 0;       // tells it from earlier and later nodes of its number
  std::int64_t due_ms = 0, written_ms = 0;   // of its row
  OsVersion os{};
  std::uint32_t highest_version = 0;
  membership::Service service = membership::Service::Off;   // these are as in membership::NodeFacts
  bool is_cleared = false, awaits_network = false;
  Millis quarantined_until_ms = 0, isolated_until_ms = 0;

  bool runs() const { return state == NodeState::Up || state == NodeState::Paused; }
};

// Sets what the run-time row of a node tells.
void read_node_row(NodeView& node, const Record& row);

struct ClusterView {
  std::string id, name;
  std::string domain;             // in DNS; empty: it has none
  bool exists = false;            // formed, and not condemned
  bool complete = false;
  bool has_attempt = false;       // a setup call is under way, whose caller may die
  bool of_machines = false;       // its nodes are machines of the site, not simulated
  bool is_real = false;           // they run its resources, see state/nodes/shifts.hpp
  bool quorum = true;             // without it the cluster answers nobody
  std::vector<NodeView> nodes;    // by number
  std::uint32_t version = 0;      // at which it operates, see base/windows_release.hpp
  Serials cut_off;                // by a split
  std::int64_t created_ms = 0;
  std::int64_t next_due_ms = 0;   // 0: nothing is due
  bool is_ahead = false;          // something is due now because the clock was set back
  std::vector<std::string> faulty_functions;   // the exported functions that have a fault
  std::vector<std::string> dll_types;          // the resource types that resource DLLs run
  std::string supervisor;                      // of those DLLs in a state folder; empty: there is none

  const NodeView* find(std::uint32_t number) const;
  const NodeView* find(std::string_view node_name) const;
  const NodeView* find_by_netbios_name(std::string_view shortened) const;   // null: no node has it, or several
  const NodeView* find_by_either_name(std::string_view node_name) const;    // by its name, or else its NetBIOS name
  const NodeView* first_running() const;
  membership::Absence absence_of(const NodeView& node, Millis now_ms) const;
};

Result<ClusterView> read_view(Context context, const std::string& cluster_id);

// The view of one cluster, shared by all handles on it. Threads: any.
class ViewCache {
 public:
  explicit ViewCache(std::string cluster_id);

  // The present view. While the store has not moved this reads memory only, and of the nodes only those are decoded
  // again whose rows have changed.
  Result<std::shared_ptr<const ClusterView>> get(const Context& context);

  // The view that get() has returned last, which may be old. Null: there is none yet.
  std::shared_ptr<const ClusterView> last();

  // These are kept until the store changes, too.
  Result<std::shared_ptr<const Disks>> disks(const Context& context);
  Result<std::shared_ptr<const GroupStatus>> status_of_group(const Context& context, const std::string& group_id);

  const std::string& cluster_id() const { return cluster_id_; }

 private:
  struct Known {
    std::shared_ptr<const ClusterView> view{};
    std::shared_ptr<const store::TxnResult> rows{};   // that it was made of
  };
  Result<Known> read_all(const Context& context, const Known& before) const;
  Result<std::shared_ptr<const ClusterView>> renew(const Context& context, std::uint64_t count);

  const std::string cluster_id_;
  const store::Txn reads_;
  AnswerCache answers_;
  SharedMutex mutex_;                          // of the following
  Known known_;
  std::uint64_t change_count_ = 0;             // of the store, before they were read last
};

}  // namespace clus::model
