#include "model/registry/implied.hpp"

#include <set>

#include "base/text.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/catalog/private_properties.hpp"
#include "model/ground/keys.hpp"

namespace clus::model::registry {
namespace {

// Returns the parent key's path if `path` ends in Parameters, or else an empty string.
std::string_view above_parameters(std::string_view path) {
  const auto cut = path.rfind('\\');
  const bool fits = cut != std::string_view::npos && same_name(path.substr(cut + 1), kParameters);
  return fits ? path.substr(0, cut) : std::string_view();
}

// Returns the object's ID if `path` is the registry key of an object of this kind, or else an empty string.
std::string_view id_in_path(std::string_view path, ObjectKind kind) {
  const auto cut = path.find('\\');
  const bool fits = cut != std::string_view::npos && cut == path.rfind('\\');
  return fits && same_name(path.substr(0, cut), holder_name(kind)) ? path.substr(cut + 1) : std::string_view();
}

// Returns the store key prefix of the tombstones that mark a registry key's deleted default values. The prefix ends in
// a null character, so no library version mistakes a tombstone for a value.
std::string marks_of(const std::string& cluster_id, const std::string& path) {
  return keys::reg_values(cluster_id, path) + '\0';
}

PrivateValues private_values_at(Transaction& tx, const std::string& cluster_id, std::string_view object) {
  const ObjectKind kind = has_implied_subkey(object) ? ObjectKind::ResourceType : ObjectKind::Resource;
  return {tx, cluster_id, kind, tx.read(keys::reg(cluster_id, object)).value_or(Record{})};
}

}  // namespace

bool has_implied_values(std::string_view path) {
  const std::string_view object = above_parameters(path);
  return !id_in_path(object, ObjectKind::Resource).empty() || has_implied_subkey(object);
}

bool has_implied_subkey(std::string_view path) {
  const std::string_view type = id_in_path(path, ObjectKind::ResourceType);
  return !type.empty() && !private_properties_of_type(type).empty();
}

std::string_view anchor_of(std::string_view path) {
  const std::string_view object = above_parameters(path);
  return has_implied_subkey(object) ? object : path;
}

ImpliedValues::ImpliedValues(Transaction& tx, const std::string& cluster_id, const std::string& path)
    : tx_(tx), marks_(marks_of(cluster_id, path)), values_(private_values_at(tx, cluster_id, above_parameters(path))) {}

Foreseen ImpliedValues::rows(const std::string& cluster_id, const std::string& path) {
  return {{keys::reg(cluster_id, path), keys::reg(cluster_id, above_parameters(path))}, {marks_of(cluster_id, path)}};
}

std::optional<Value> ImpliedValues::find(const std::string& name, const Value* stored) const {
  const Property* property = find_property(values_.properties(), name);
  if (!property) return std::nullopt;
  if (stored ? !tells_state(name) : tx_.exists(marks_ + fold_case(name))) return std::nullopt;
  return values_.value(*property, stored);
}

void ImpliedValues::add_to(Record& record) const {
  std::set<std::string> marks;
  for (const auto& [key, row] : tx_.list(marks_)) marks.insert(key.substr(marks_.size()));
  for (const Property& property : values_.properties()) {
    const Value* stored = record.find(property.name);
    if (!stored && marks.contains(fold_case(property.name))) continue;
    Value shown = values_.value(property, stored);
    record.set(property.name, shown.type, std::move(shown.data));
  }
}

bool ImpliedValues::hide(const std::string& name) {
  const Property* property = find_property(values_.properties(), name);
  const std::string mark = marks_ + fold_case(name);
  if (!property || tx_.exists(mark)) return false;
  // The tombstone holds the property's name, so that notification ports can report the change.
  tx_.write_value(mark, {property->name, ValueType::None, {}});
  return true;
}

}  // namespace clus::model::registry
