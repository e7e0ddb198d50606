#include "model/state/objects/object_names.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/catalog/names.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

bool is_one_key(const std::string& id) {
  return id.find('\\') == std::string::npos;
}  // else it could lie below an object

Rows objects_called(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const std::string& name) {
  const Index* const index = indexes::by_name(kind);
  return index ? tx.find(*index, cluster_id, {fold_case(name)}) : Rows();
}

}  // namespace

void write_object(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& object) {
  tx.write(keys::reg_object(cluster_id, kind, object.name), object);
}

void write_object_ahead(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& object) {
  tx.write_ahead(keys::reg_object(cluster_id, kind, object.name), object);
}

std::optional<Record> find_object(Transaction& tx, const std::string& cluster_id, ObjectKind kind,
                                  const std::string& id_or_name) {
  if (id_or_name.empty()) return std::nullopt;
  if (is_one_key(id_or_name))
    if (auto object = tx.read(keys::reg_object(cluster_id, kind, id_or_name))) return object;
  Rows rows = objects_called(tx, cluster_id, kind, id_or_name);
  return rows.empty() ? std::nullopt : std::optional(std::move(rows.front().second));
}

Result<std::optional<Record>> find_object(Context context, const std::string& cluster_id, ObjectKind kind,
                                          const std::string& id_or_name) {
  std::optional<Record> found;
  Foreseen foreseen{{keys::reg_object(cluster_id, kind, id_or_name)}, {}};
  if (const Index* const index = indexes::by_name(kind))
    foreseen.prefixes.push_back(index->entries(cluster_id, fold_case(id_or_name)));
  const Status done = inspect(
      context, {keys::seq(cluster_id)},
      [&](Transaction& tx) -> Status {
        found = find_object(tx, cluster_id, kind, id_or_name);
        return {};
      },
      foreseen);
  if (!done) return done.error();
  return found;
}

Status may_be_called(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const std::string& name,
                     const std::string& own_id) {
  if (const Status valid = check_object_name(name); !valid) return valid;
  const bool is_id =
      is_one_key(name) && !same_name(name, own_id) && tx.exists(keys::reg_object(cluster_id, kind, name));
  const bool is_taken = std::ranges::any_of(objects_called(tx, cluster_id, kind, name),
                                            [&](const auto& row) { return !same_name(row.second.name, own_id); });
  return is_id || is_taken ? Error::ObjectAlreadyExists : Error::None;
}

}  // namespace clus::model
