#include "model/state/objects/object_names.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "model/keys.hpp"
#include "model/names.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/refusals.hpp"

namespace clus::model {
namespace {

bool is_one_key(const std::string& id) {
  return id.find('\\') == std::string::npos;
}  // else it could lie below an object

std::string row_of(const std::string& cluster_id, ObjectKind kind, const std::string& name, const std::string& id) {
  return keys::called(cluster_id, kind, name) + fold_case(id);
}

// Who writes the registry can write a name that no object can be given or opened by.
bool has_row(const std::string& name) { return !name.empty() && name.size() <= 3 * kMaxObjectName; }  // bytes of UTF-8

}  // namespace

void write_object(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& object) {
  tx.write(keys::reg_object(cluster_id, kind, object.name), object);
  tx.write(row_of(cluster_id, kind, object.text("Name"), object.name), Record{});
}

void write_object_ahead(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& object) {
  tx.write_ahead(keys::reg_object(cluster_id, kind, object.name), object);
  tx.write_ahead(row_of(cluster_id, kind, object.text("Name"), object.name), Record{});
}

void move_name(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const std::string& id,
               const std::string& old_name, const std::string& new_name) {
  if (has_row(old_name)) tx.erase(row_of(cluster_id, kind, old_name, id));
  if (has_row(new_name)) tx.write(row_of(cluster_id, kind, new_name, id), Record{});
}

std::optional<Record> find_object(Transaction& tx, const std::string& cluster_id, ObjectKind kind,
                                  const std::string& id_or_name) {
  if (!has_row(id_or_name)) return std::nullopt;
  if (is_one_key(id_or_name))
    if (auto object = tx.read(keys::reg_object(cluster_id, kind, id_or_name))) return object;
  const std::string prefix = keys::called(cluster_id, kind, id_or_name);
  const auto rows = tx.list(prefix);
  return rows.empty() ? std::nullopt
                      : tx.read(keys::reg_object(cluster_id, kind, rows.front().first.substr(prefix.size())));
}

Result<std::optional<Record>> find_object(Context context, const std::string& cluster_id, ObjectKind kind,
                                          const std::string& id_or_name) {
  std::optional<Record> found;
  const Status done =
      inspect(context, {keys::seq(cluster_id)},
              [&](Transaction& tx) -> Status {
                found = find_object(tx, cluster_id, kind, id_or_name);
                return {};
              },
              {{keys::reg_object(cluster_id, kind, id_or_name)}, {keys::called(cluster_id, kind, id_or_name)}});
  if (!done) return done.error();
  return found;
}

Status may_be_called(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const std::string& name,
                     const std::string& own_id) {
  if (const Status valid = check_object_name(name); !valid) return valid;
  const bool is_id =
      is_one_key(name) && !same_name(name, own_id) && tx.exists(keys::reg_object(cluster_id, kind, name));
  const auto rows = tx.list(keys::called(cluster_id, kind, name));
  const std::string own_row = row_of(cluster_id, kind, name, own_id);
  const bool is_taken = std::any_of(rows.begin(), rows.end(), [&](const auto& row) { return row.first != own_row; });
  return is_id || is_taken ? Error::ObjectAlreadyExists : Error::None;
}

}  // namespace clus::model
