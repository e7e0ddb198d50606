#include "model/cluster/view.hpp"

#include <algorithm>
#include <mutex>
#include <set>
#include <shared_mutex>

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"
#include "model/catalog/names.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/clock_steps.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/releases.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/objects/status.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "model/state/resources/virtual_disks.hpp"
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

bool is_before(const NodeView& a, const NodeView& b) { return a.number < b.number; }

// Nothing: a row is damaged.
std::optional<std::vector<NodeView>> decode_nodes(const std::vector<store::Kv>& records, const std::vector<store::Kv>& rows) {
  std::vector<NodeView> nodes;
  for (const auto& kv : records) {
    const auto record = decode(kv.value);
    if (!record) return std::nullopt;
    const auto number = stored_number(record->name);
    const std::string name = record->text("NodeName");
    nodes.push_back({number, name, name_key(name), NodeState::Down, 0});
    nodes.back().os = os_version_in(*record);
    nodes.back().highest_version = highest_version_in(*record);
  }
  std::sort(nodes.begin(), nodes.end(), is_before);
  for (std::size_t i = 0, at = 0; i < rows.size(); ++i) {           // rows stand in the order of the numbers, too
    const auto row = decode(rows[i].value);
    if (!row) return std::nullopt;
    const auto number = stored_number(std::string_view(rows[i].key).substr(rows[i].key.rfind('/') + 1));
    while (at < nodes.size() && nodes[at].number < number) ++at;
    if (at == nodes.size() || nodes[at].number != number) continue;
    read_node_row(nodes[at], *row);
  }
  return nodes;
}

}  // namespace

void read_node_row(NodeView& node, const Record& row) {
  node.state = static_cast<NodeState>(row.number(value::kState, static_cast<std::uint32_t>(NodeState::Down)));
  if (node.state == NodeState::Up && row.number(value::kPaused) != 0) node.state = NodeState::Paused;
  const membership::NodeFacts facts = facts_in(row, node.number);
  node.vote = facts.vote;
  node.serial = serial_in(row, node.number);
  node.due_ms = power::first_timer(row, facts.due_ms);
  node.written_ms = row.written_ms;
  node.service = facts.service;
  node.is_cleared = facts.is_cleared;
  node.awaits_network = facts.awaits_network;
  node.quarantined_until_ms = facts.quarantined_until_ms;
  node.isolated_until_ms = facts.isolated_until_ms;
}

membership::Absence ClusterView::absence_of(const NodeView& node, Millis now_ms) const {
  const membership::Absence absence = membership::absence_of(
      {.service = node.service, .is_cleared = node.is_cleared, .is_split_off = cut_off.contains(node.serial),
       .quarantined_until_ms = node.quarantined_until_ms, .isolated_until_ms = node.isolated_until_ms,
       .is_member = node.runs(), .awaits_network = node.awaits_network}, now_ms);
  return of_machines && absence == membership::Absence::Off ? membership::Absence::Lost : absence;
}

const NodeView* ClusterView::find(std::uint32_t number) const {
  if (number - 1 < nodes.size() && nodes[number - 1].number == number) return &nodes[number - 1];  // no gap before it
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

const NodeView* ClusterView::find_by_either_name(std::string_view node_name) const {
  const NodeView* const node = find(node_name);
  return node != nullptr ? node : find_by_netbios_name(node_name);
}

const NodeView* ClusterView::first_running() const {
  for (const NodeView& node : nodes)
    if (node.runs()) return &node;
  return nullptr;
}

namespace {

// Where each stands in a request.
enum ViewPart : std::size_t { kClusterPart, kRootPart, kAgendaPart, kQuorumPart, kNodeKeysPart, kNodeRowsPart };

store::Txn reads_of(const std::string& cluster_id) {
  store::Txn reads;
  reads.then = {store::Range{keys::cluster(cluster_id), "", 1}, store::Range{keys::reg(cluster_id, ""), "", 1},
                first_on_agenda(cluster_id), store::Range{keys::run_quorum(cluster_id), "", 1},
                store::below(keys::reg_objects(cluster_id, ObjectKind::Node)), store::below(keys::run_nodes(cluster_id))};
  return reads;
}

const std::vector<store::Kv>& rows_at(const store::TxnResult& answer, std::size_t part) {
  return std::get<store::RangeResult>(answer.responses[part]).kvs;
}

bool has_same_rows(const store::TxnResult& a, const store::TxnResult& b) {
  for (std::size_t part = 0; part < a.responses.size(); ++part)
    if (rows_at(a, part) != rows_at(b, part)) return false;
  return true;
}

std::uint32_t node_of(const store::Kv& kv, ViewPart part) {
  return stored_number(std::string_view(kv.key).substr(kv.key.rfind(part == kNodeKeysPart ? '\x01' : '/') + 1));
}

std::set<std::uint32_t> changed_nodes(const store::TxnResult& before, const store::TxnResult& now) {
  std::set<std::uint32_t> changed;
  for (const ViewPart part : {kNodeKeysPart, kNodeRowsPart}) {
    const auto &old = rows_at(before, part), &fresh = rows_at(now, part);
    for (auto a = old.begin(), b = fresh.begin(); a != old.end() || b != fresh.end();) {
      if (a != old.end() && b != fresh.end() && *a == *b) ++a, ++b;
      else changed.insert(node_of(b == fresh.end() || (a != old.end() && a->key < b->key) ? *a++ : *b++, part));
    }
  }
  return changed;
}

// Returns the nodes of `now`. `known` are those of `before`.
std::optional<std::vector<NodeView>> renew_nodes(const std::vector<NodeView>& known, const store::TxnResult& before,
                                                 const store::TxnResult& now) {
  const std::set<std::uint32_t> changed = changed_nodes(before, now);
  const auto changed_rows = [&](ViewPart part) {
    std::vector<store::Kv> rows;
    for (const store::Kv& kv : rows_at(now, part))
      if (changed.contains(node_of(kv, part))) rows.push_back(kv);
    return rows;
  };
  const auto fresh = decode_nodes(changed_rows(kNodeKeysPart), changed_rows(kNodeRowsPart));
  if (!fresh) return std::nullopt;
  std::vector<NodeView> nodes;
  nodes.reserve(known.size() + fresh->size());
  std::ranges::copy_if(known, std::back_inserter(nodes), [&](const NodeView& node) { return !changed.contains(node.number); });
  const auto added = nodes.insert(nodes.end(), fresh->begin(), fresh->end());
  std::inplace_merge(nodes.begin(), added, nodes.end(), is_before);
  return nodes;
}

Result<ClusterView> decode_view(const std::string& cluster_id, const store::TxnResult& answer,
                                std::optional<std::vector<NodeView>> nodes, std::int64_t now_ms) {
  ClusterView view;
  view.id = cluster_id;
  const auto found = [&](ViewPart part) -> const std::vector<store::Kv>& { return rows_at(answer, part); };
  if (found(kClusterPart).empty()) return view;
  const auto cluster = decode(found(kClusterPart)[0].value);
  if (!cluster) return Error::DatabaseCorrupt;
  const Stage stage = stage_of(*cluster);
  view.complete = stage == Stage::Complete;
  view.of_machines = cluster->number(value::kOfMachines) != 0;
  view.is_real = is_real(*cluster);
  view.created_ms = static_cast<std::int64_t>(cluster->big(value::kCreated));
  view.faulty_functions = faulty_functions(*cluster);
  view.dll_types = cluster->list(kDllTypes);
  view.supervisor = cluster->text(kSupervisor);
  view.exists = view.complete || stage == Stage::Formed;
  if (!found(kRootPart).empty()) {
    const auto root = decode(found(kRootPart)[0].value);
    if (!root) return Error::DatabaseCorrupt;
    view.name = root->text("ClusterName");
    view.domain = root->text(kDnsDomain);
    view.version = cluster_version_in(*root);
  }
  if (!nodes) return Error::DatabaseCorrupt;
  view.nodes = std::move(*nodes);
  const auto is_being_added = [](const NodeView& node) { return node.state == NodeState::Joining && node.due_ms == 0; };
  view.has_attempt = !view.complete || cluster->number(kRefusedCreation) != 0 || std::ranges::any_of(view.nodes, is_being_added);
  for (const NodeView& node : view.nodes)
    if (node.due_ms != 0) consider_due(view, node.due_ms, node.written_ms, now_ms);
  if (!found(kQuorumPart).empty()) {
    const auto row = decode(found(kQuorumPart)[0].value);
    if (!row) return Error::DatabaseCorrupt;
    view.quorum = row->number(value::kNoQuorum) == 0;
    view.cut_off = cut_off_in(*row);
    if (const auto due = static_cast<std::int64_t>(row->big(value::kDue)); due != 0) consider_due(view, due, row->written_ms, now_ms);
    for (const GroupEvent& event : backlog_in(*row)) consider_due(view, std::min(event.at_ms, now_ms), row->written_ms, now_ms);
  }
  if (!found(kAgendaPart).empty()) {
    const auto entry = decode(found(kAgendaPart)[0].value);
    if (!entry) return Error::DatabaseCorrupt;
    consider_due(view, keys::agenda_time(found(kAgendaPart)[0].key), entry->written_ms, now_ms);
  }
  return view;
}

Result<ClusterView> decode_view(const std::string& cluster_id, const store::TxnResult& answer, std::int64_t now_ms) {
  return decode_view(cluster_id, answer, decode_nodes(rows_at(answer, kNodeKeysPart), rows_at(answer, kNodeRowsPart)), now_ms);
}

}  // namespace

Result<ClusterView> read_view(Context context, const std::string& cluster_id) {
  const auto answer = context.store.txn(reads_of(cluster_id));
  if (!answer) return answer.error();
  return decode_view(cluster_id, *answer, context.clock.now());
}

ViewCache::ViewCache(std::string cluster_id) : cluster_id_(std::move(cluster_id)), reads_(reads_of(cluster_id_)) {}

std::shared_ptr<const ClusterView> ViewCache::last() {
  std::shared_lock lock(mutex_);
  return known_.view;
}

Result<std::shared_ptr<const Disks>> ViewCache::disks(const Context& context) {
  return answers_.get<Disks>(context.store, "disks", [&] { return read_disks(context, cluster_id_); });
}

Result<std::shared_ptr<const GroupStatus>> ViewCache::status_of_group(const Context& context, const std::string& group_id) {
  return answers_.get<GroupStatus>(context.store, "group " + group_id, [&]() -> Result<std::shared_ptr<const GroupStatus>> {
    auto status = group_status(context, cluster_id_, group_id);
    if (!status) return status.error();
    return std::make_shared<const GroupStatus>(*std::move(status));
  });
}

Result<ViewCache::Known> ViewCache::read_all(const Context& context, const Known& before) const {
  auto answer = context.store.txn(reads_);
  if (!answer) return answer.error();
  if (before.view && has_same_rows(*answer, *before.rows)) return before;
  auto fresh = before.view && before.view->exists
                   ? decode_view(cluster_id_, *answer, renew_nodes(before.view->nodes, *before.rows, *answer), context.clock.now())
                   : decode_view(cluster_id_, *answer, context.clock.now());
  if (!fresh) return fresh.error();
  return Known{std::make_shared<const ClusterView>(std::move(*fresh)), std::make_shared<const store::TxnResult>(std::move(*answer))};
}

Result<std::shared_ptr<const ClusterView>> ViewCache::get(const Context& context) {
  const std::uint64_t count = context.store.change_count();    // before the read: a change during it makes the view old at once
  if (const std::shared_lock reading(mutex_); known_.view && change_count_ == count) return known_.view;
  return renew(context, count);
}

// Not inlined, so that get() needs no room for it.
[[gnu::noinline]] Result<std::shared_ptr<const ClusterView>> ViewCache::renew(const Context& context, std::uint64_t count) {
  std::shared_lock reading(mutex_);
  const Known before = known_;
  reading.unlock();
  auto now = read_all(context, before);
  if (!now) return now.error();
  auto view = now->view;
  std::unique_lock lock(mutex_);
  if (!known_.view || change_count_ <= count) {
    known_ = std::move(*now);
    change_count_ = count;
  }
  return view;
}

}  // namespace clus::model
