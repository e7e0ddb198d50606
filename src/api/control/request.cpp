// What a control code finds: its object, and its input.
#include "api/control/answers.hpp"
#include "api/edge/text_io.hpp"
#include "model/properties/property_list.hpp"

namespace clus::api {

Result<std::optional<model::Record>> Request::record(const std::string& store_key) const {
  std::optional<model::Record> found;
  const Status read = model::inspect(context(), {model::keys::seq(cluster_id())}, [&](model::Transaction& tx) -> Status {
    found = tx.read(store_key);
    return {};
  });
  if (!read) return read.error();
  return found;
}

Result<model::Record> Request::key() const {
  const auto found = record(model::keys::reg(cluster_id(), model::path_of(target.object)));
  if (!found) return found.error();
  return *found ? Result<model::Record>(**found) : model::missing(target.object.kind);
}

Result<model::Record> Request::parameters() const {
  const auto found = record(model::keys::reg(cluster_id(), model::path_of(target.object) + "\\Parameters"));
  if (!found) return found.error();
  return found->value_or(model::Record{});
}

Result<std::string> Request::text() const {
  if (input.size() < sizeof(WCHAR)) return Error::InvalidParameter;
  std::vector<WCHAR> units(input.size() / sizeof(WCHAR) + 1);
  std::memcpy(units.data(), input.data(), (units.size() - 1) * sizeof(WCHAR));
  return read_text(units.data(), units.size());
}

Result<model::Record> Request::list() const {
  const auto properties = model::read_property_list(input);
  if (!properties) return properties.error();
  model::Record values;
  for (const model::ListedProperty& each : *properties) {
    const auto value = each.values.size() == 1 ? model::registry_value(each.name, each.values.front()) : Error::InvalidData;
    if (!value) return value.error();
    values.values.push_back(*value);
  }
  return values;
}

std::string text_list(const std::vector<std::string>& texts) {
  std::string all;
  for (const std::string& text : texts) all += model::text_bytes(text);
  return all + std::string(2, '\0');
}

}  // namespace clus::api
