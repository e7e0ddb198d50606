#include "model/state/nodes/interfaces.hpp"

#include <set>
#include <utility>

#include "base/text.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/keys.hpp"

namespace clus::model {

std::optional<std::vector<Record>> interfaces_named_after(Transaction& tx, const std::string& cluster_id,
                                                          const std::string& node_name) {
  std::string prefix = indexes::by_name(ObjectKind::Interface)->entries(cluster_id, fold_case(node_name + " - "));
  prefix.pop_back();  // drop the name terminator, to match all names with this prefix
  std::vector<Record> found;
  std::set<std::string> networks;
  for (const auto& [key, row] : tx.list(prefix)) {
    auto record = tx.read(keys::reg_object(cluster_id, ObjectKind::Interface, key.substr(key.rfind('\0') + 1)));
    const auto node =
        record ? tx.read(keys::reg_object(cluster_id, ObjectKind::Node, record->text("Node"))) : std::nullopt;
    if (!record || !node || name_key(node->text("NodeName")) != name_key(node_name)) continue;
    networks.insert(record->text("Network"));
    found.push_back(*std::move(record));
  }
  if (found.empty() || networks.size() != tx.list(keys::reg_objects(cluster_id, ObjectKind::Network)).size())
    return std::nullopt;
  return found;
}

}  // namespace clus::model
