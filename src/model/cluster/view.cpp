#include "model/cluster/view.hpp"

#include <algorithm>
#include <mutex>
#include <shared_mutex>

#include "model/keys.hpp"
#include "model/names.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/groups/clock_steps.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

store::Range first_on_agenda(const std::string& cluster_id) {
  store::Range range = store::below(keys::agenda(cluster_id));
  range.limit = 1;
  range.uncounted = true;
  return range;
}

// What waits for a clock that has been set back since is due now.
void consider_due(ClusterView& view, std::int64_t due_ms, std::int64_t written_ms, std::int64_t now_ms) {
  if (is_ahead_of(now_ms, written_ms)) {
    due_ms = std::min(due_ms, now_ms);
    view.is_ahead = true;
  }
  if (view.next_due_ms == 0 || due_ms < view.next_due_ms) view.next_due_ms = due_ms;
}

bool read_nodes(ClusterView& view, const std::vector<store::Kv>& records, const std::vector<store::Kv>& rows, std::int64_t now_ms) {
  for (const auto& kv : records) {
    const auto record = decode(kv.value);
    if (!record) return false;
    const auto number = static_cast<std::uint32_t>(std::strtoul(record->name.c_str(), nullptr, 10));
    const std::string name = record->text("NodeName");
    view.nodes.push_back({number, name, name_key(name), NodeState::Down, 0});
  }
  std::sort(view.nodes.begin(), view.nodes.end(), [](const auto& a, const auto& b) { return a.number < b.number; });
  for (std::size_t i = 0, at = 0; i < rows.size(); ++i) {           // rows stand in the order of the numbers, too
    const auto row = decode(rows[i].value);
    if (!row) return false;
    const auto number = static_cast<std::uint32_t>(
        std::strtoul(rows[i].key.c_str() + rows[i].key.rfind('/') + 1, nullptr, 10));
    while (at < view.nodes.size() && view.nodes[at].number < number) ++at;
    if (at == view.nodes.size() || view.nodes[at].number != number) continue;
    NodeState state = static_cast<NodeState>(row->number(value::kState, static_cast<std::uint32_t>(NodeState::Down)));
    if (state == NodeState::Up && row->number(value::kPaused) != 0) state = NodeState::Paused;
    view.nodes[at].state = state;
    view.nodes[at].vote = vote_in(*row);
    view.nodes[at].serial = serial_in(*row, number);
    const auto due = static_cast<std::int64_t>(row->big(value::kDue));
    if (due != 0) consider_due(view, due, row->written_ms, now_ms);
  }
  return true;
}

}  // namespace

const NodeView* ClusterView::find(std::uint32_t number) const {
  const auto at = std::lower_bound(nodes.begin(), nodes.end(), number,
                                   [](const NodeView& node, std::uint32_t n) { return node.number < n; });
  return at != nodes.end() && at->number == number ? &*at : nullptr;
}

const NodeView* ClusterView::find(std::string_view node_name) const {
  const std::string wanted = name_key(node_name);
  for (const NodeView& node : nodes)
    if (node.key == wanted) return &node;
  return nullptr;
}

const NodeView* ClusterView::find_by_netbios_name(std::string_view shortened) const {
  if (!may_be_shortened(first_label(shortened))) return nullptr;
  const auto has_it = [wanted = name_key(shortened)](const NodeView& node) { return node.key.starts_with(wanted); };
  const auto first = std::find_if(nodes.begin(), nodes.end(), has_it);
  return first != nodes.end() && std::none_of(first + 1, nodes.end(), has_it) ? &*first : nullptr;
}

const NodeView* ClusterView::first_running() const {
  for (const NodeView& node : nodes)
    if (node.runs()) return &node;
  return nullptr;
}

namespace {

store::Txn reads_of(const std::string& cluster_id) {
  store::Txn reads;
  reads.then = {store::Range{keys::cluster(cluster_id), "", 1}, store::Range{keys::reg(cluster_id, ""), "", 1},
                store::below(keys::reg_objects(cluster_id, ObjectKind::Node)), store::below(keys::run_nodes(cluster_id)),
                first_on_agenda(cluster_id), store::Range{keys::run_quorum(cluster_id), "", 1}};
  return reads;
}

Result<ClusterView> decode_view(const std::string& cluster_id, const store::TxnResult& answer, std::int64_t now_ms) {
  ClusterView view;
  view.id = cluster_id;
  const auto found = [&](std::size_t i) -> const std::vector<store::Kv>& {
    return std::get<store::RangeResult>(answer.responses[i]).kvs;
  };
  if (found(0).empty()) return view;
  const auto cluster = decode(found(0)[0].value);
  if (!cluster) return Error::DatabaseCorrupt;
  const Stage stage = stage_of(*cluster);
  view.complete = stage == Stage::Complete;
  view.of_machines = cluster->number(value::kOfMachines) != 0;
  view.created_ms = static_cast<std::int64_t>(cluster->big(value::kCreated));
  view.faulty_functions = faulty_functions(*cluster);
  view.exists = view.complete || stage == Stage::Formed;
  if (!found(1).empty()) {
    const auto root = decode(found(1)[0].value);
    if (!root) return Error::DatabaseCorrupt;
    view.name = root->text("ClusterName");
  }
  if (!read_nodes(view, found(2), found(3), now_ms)) return Error::DatabaseCorrupt;
  if (!found(5).empty()) {
    const auto row = decode(found(5)[0].value);
    if (!row) return Error::DatabaseCorrupt;
    view.quorum = row->number(value::kNoQuorum) == 0;
    if (const auto due = static_cast<std::int64_t>(row->big(value::kDue)); due != 0) consider_due(view, due, row->written_ms, now_ms);
  }
  if (!found(4).empty()) {
    const auto entry = decode(found(4)[0].value);
    if (!entry) return Error::DatabaseCorrupt;
    consider_due(view, keys::agenda_time(found(4)[0].key), entry->written_ms, now_ms);
  }
  return view;
}

}  // namespace

Result<ClusterView> read_view(Context context, const std::string& cluster_id) {
  const auto answer = context.store.txn(reads_of(cluster_id));
  if (!answer) return answer.error();
  return decode_view(cluster_id, *answer, context.clock.now());
}

ViewCache::ViewCache(std::string cluster_id) : cluster_id_(std::move(cluster_id)), reads_(reads_of(cluster_id_)) {}

std::vector<ViewCache::Mark> ViewCache::marks_of(const store::TxnResult& answer) {
  std::vector<Mark> marks;
  for (const store::Response& response : answer.responses) {
    const auto& kvs = std::get<store::RangeResult>(response).kvs;
    Mark& mark = marks.emplace_back();
    mark.rows = kvs.size();
    if (!kvs.empty()) mark.first = kvs.front().key;
    for (const store::Kv& kv : kvs) mark.newest = std::max(mark.newest, kv.mod_rev);
  }
  return marks;
}

std::shared_ptr<const ClusterView> ViewCache::last() {
  std::shared_lock lock(mutex_);
  return view_;
}

Result<std::shared_ptr<const ClusterView>> ViewCache::get(const Context& context) {
  const std::uint64_t count = context.store.change_count();    // before the read: a change during it makes the view old at once
  {
    std::shared_lock lock(mutex_);
    if (view_ && change_count_ == count) return view_;
  }
  const auto answer = context.store.txn(reads_);
  if (!answer) return answer.error();
  auto marks = marks_of(*answer);
  {
    std::unique_lock lock(mutex_);
    if (view_ && marks == marks_) {
      change_count_ = std::max(change_count_, count);
      return view_;
    }
  }
  auto fresh = decode_view(cluster_id_, *answer, context.clock.now());
  if (!fresh) return fresh.error();
  auto shared = std::make_shared<const ClusterView>(std::move(*fresh));
  std::unique_lock lock(mutex_);
  if (!view_ || change_count_ <= count) {
    view_ = shared;
    marks_ = std::move(marks);
    change_count_ = count;
  }
  return shared;
}

}  // namespace clus::model
