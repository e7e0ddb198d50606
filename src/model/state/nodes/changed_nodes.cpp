#include "model/state/nodes/changed_nodes.hpp"

#include <cstdlib>

#include "model/keys.hpp"

namespace clus::model {

SignedRevision last_commit(Transaction& tx, const std::string& cluster_id) {
  const std::string seq = keys::seq(cluster_id);
  return {tx.rely_on(seq), tx.read_bytes(seq).value_or("")};
}

std::optional<std::set<std::uint32_t>> changed_nodes(store::Store& store, const std::string& cluster_id,
                                                     const SignedRevision& from, const SignedRevision& to,
                                                     std::size_t nodes) {
  const std::size_t most = nodes / 4;  // of commits, and of changed nodes
  std::set<std::uint32_t> numbers;
  if (from.revision == 0) return std::nullopt;
  if (from == to) return numbers;
  if (to.revision <= from.revision || to.revision - from.revision > static_cast<store::Revision>(most))
    return std::nullopt;

  // The three sort in this order. Each commit of the cluster writes seq, so a gap in the log would show.
  const std::string records = keys::reg_objects(cluster_id, ObjectKind::Node);
  const std::string rows = keys::run_nodes(cluster_id);
  const std::string seq = keys::seq(cluster_id);
  const auto log = store.watch(records, seq + '\0', from.revision + 1);
  if (!log) return std::nullopt;
  SignedRevision at = from;
  while (at.revision < to.revision) {
    const auto batch = (*log)->next(0);
    if (!batch) return std::nullopt;
    for (const store::Event& event : batch->events) {
      for (const std::string* prefix : {&records, &rows})
        if (event.kv.key.starts_with(*prefix))
          numbers.insert(static_cast<std::uint32_t>(std::strtoul(event.kv.key.c_str() + prefix->size(), nullptr, 10)));
      if (event.kv.key != seq) continue;
      if (!event.before || at != SignedRevision{event.before->mod_rev, event.before->value}) return std::nullopt;
      at = {batch->revision, event.kv.value};
    }
  }
  if (at != to || numbers.size() > most) return std::nullopt;
  return numbers;
}

}  // namespace clus::model
