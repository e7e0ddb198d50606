#include "notify/connection_watch.hpp"

#include <set>

#include "base/cause.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "notify/changes.hpp"

namespace clus::notify {
namespace {

std::optional<model::NodeView> node_in_row(std::uint32_t number, const std::optional<model::Record>& row) {
  if (!row) return std::nullopt;
  model::NodeView node;
  node.number = number;
  model::read_node_row(node, *row);
  return node;
}

std::optional<model::Record> row_after(const store::Event& event) {
  return event.type == store::Event::Type::Put ? model::decode(event.kv.value) : std::nullopt;
}

bool is_row_up(const std::optional<model::Record>& row) { return row && model::state_of(*row) == NodeState::Up; }

// Returns the number of the node that owned the core group at `revision`, or 0 if that cannot be read.
std::uint32_t core_owner_at(model::Context context, const std::string& cluster_id, store::Revision revision) {
  std::string id;
  (void)model::inspect(context, {model::keys::seq(cluster_id)}, [&](model::Transaction& tx) {
    const auto found = tx.find(model::indexes::kGroupsByType, cluster_id, {std::to_string(model::kGroupTypeCore)});
    id = found.empty() ? std::string() : found.front().second.name;
    return Status();
  });
  const auto row = context.store.range({model::keys::run_group(cluster_id, id), "", 1}, revision);
  if (row && !row->kvs.empty())
    return model::decode(row->kvs.front().value).value_or(model::Record{}).number(model::value::kOwner);
  cause::forget();
  return 0;
}

}  // namespace

Status ConnectionWatch::begin(store::Revision revision) {
  std::set<std::string> keys{model::keys::run_quorum(cluster_id_)};
  for (const std::uint32_t number : {connection_.host.number, connection_.server.number})
    if (number != 0) keys.insert(model::keys::run_node(cluster_id_, number));
  for (const std::string& key : keys) {
    const auto found = context_.store.range({key, "", 1}, revision);
    if (!found) return found.error();
    take(key, found->kvs.empty() ? std::nullopt : model::decode(found->kvs.front().value));
  }
  return {};
}

void ConnectionWatch::take(const std::string& key, const std::optional<model::Record>& row) {
  if (key == model::keys::run_quorum(cluster_id_)) {
    has_quorum_ = quorum_in(row);
    cut_off_ = row ? model::cut_off_in(*row) : model::Serials();
    return;
  }
  const std::uint32_t number = model::number_at(key);
  if (number == connection_.host.number) host_ = node_in_row(number, row);
  if (number == connection_.server.number) server_ = node_in_row(number, row);
}

bool ConnectionWatch::is_refused() const {
  return connection_.obstacle(host_ ? &*host_ : nullptr, server_ ? &*server_ : nullptr, cut_off_) !=
         model::Connection::Obstacle::None;
}

bool ConnectionWatch::loses_core_owner(const store::Batch& batch) const {
  const std::string nodes = model::keys::run_nodes(cluster_id_);
  std::set<std::uint32_t> gone;
  for (const store::Event& event : batch.events)
    if (event.kv.key.starts_with(nodes) && event.before && !is_row_up(row_after(event)) &&
        is_row_up(model::decode(event.before->value)))
      gone.insert(model::number_at(event.kv.key));
  return !gone.empty() && gone.contains(core_owner_at(context_, cluster_id_, batch.revision - 1));
}

ConnectionWatch::News ConnectionWatch::follow(const store::Batch& batch) {
  const bool was_refused = is_refused(), had_quorum = has_quorum_;
  const std::string nodes = model::keys::run_nodes(cluster_id_), quorum = model::keys::run_quorum(cluster_id_);
  for (const store::Event& event : batch.events)
    if (event.kv.key == quorum || event.kv.key.starts_with(nodes)) take(event.kv.key, row_after(event));
  if (!was_refused && !is_refused())
    return {.is_reconnected = connection_.follows_name && had_quorum && has_quorum_ && loses_core_owner(batch)};
  return {.is_missed = true, .is_lost = !was_refused && had_quorum, .is_reconnected = !is_refused() && has_quorum_};
}

}  // namespace clus::notify
