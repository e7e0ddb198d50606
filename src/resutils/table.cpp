#include "resutils/table.hpp"

#include "base/text.hpp"

namespace clus::resutils {
namespace {

using property_list::is_text;
using property_list::ListedProperty;
using property_list::ListedValue;
using property_list::number_size;

ListedValue value_of(const Item& item, std::string data) {
  return {property_list::syntax::kListValue | item.Format, std::move(data)};
}

Text subkey_of(const Item& item) { return item.KeyName ? item.KeyName : Text(); }

struct Numbers {
  std::uint64_t fallback = 0, least = 0, most = 0;
};

// Returns the default, minimum and maximum of a numeric property. For 64-bit formats, lpDefault points to a structure
// with these three numbers.
Numbers numbers_of(const Item& item) {
  if (number_size(item.Format) != 8) return {item.Default, item.Minimum, item.Maximum};
  std::uint64_t found[3] = {};
  if (item.lpDefault) std::memcpy(found, item.lpDefault, sizeof found);
  return {found[0], found[1], found[2]};
}

// Returns whether a number is in the property's range. Tables often omit RESUTIL_PROPITEM_SIGNED for signed formats, so
// the range also counts as signed if its unsigned minimum exceeds its maximum.
bool is_allowed(const Item& item, std::uint64_t number) {
  const auto with_sign = [&](std::uint64_t bits) -> std::int64_t {
    if (number_size(item.Format) == 8) return static_cast<std::int64_t>(bits);
    return static_cast<std::int32_t>(bits);
  };
  const Numbers range = numbers_of(item);
  const bool has_signed_format = item.Format == CLUSPROP_FORMAT_LONG || item.Format == CLUSPROP_FORMAT_LARGE_INTEGER;
  if (has_flag(item, RESUTIL_PROPITEM_SIGNED) || (has_signed_format && range.least > range.most))
    return is_in_range(with_sign(number), with_sign(range.least), with_sign(range.most));
  return is_in_range(number, range.least, range.most);
}

// Returns a property's single value, or InvalidData. Also accepts an EXPAND_SZ value followed by its EXPANDED_SZ form,
// because Windows lists both and programs write back what they have read.
Result<ListedValue> only_value(const ListedProperty& property) {
  const auto& values = property.values;
  const bool has_expanded_form = values.size() == 2 && values[0].format() == CLUSPROP_FORMAT_EXPAND_SZ &&
                                 values[1].format() == CLUSPROP_FORMAT_EXPANDED_SZ;
  if (values.size() != 1 && !has_expanded_form) return Error::InvalidData;
  return values.front();
}

Result<std::string> data_to_set(const Item& item, const ListedProperty& property) {
  auto value = only_value(property);
  if (!value) return value.error();
  const bool has_format = value->syntax == value_of(item, {}).syntax ||
                          (item.Format == CLUSPROP_FORMAT_EXPAND_SZ && value->syntax == CLUSPROP_SYNTAX_LIST_VALUE_SZ);
  if (!has_format || has_flag(item, RESUTIL_PROPITEM_READ_ONLY)) return Error::InvalidParameter;
  const bool is_number = number_size(item.Format) != 0 && !value->data.empty();
  if (is_number && !is_allowed(item, property_list::number_in(value->data))) return Error::InvalidData;
  return std::move(value->data);
}

}  // namespace

std::span<const Item> items_of(const Item* table) {
  std::size_t count = 0;
  while (table[count].Name) ++count;
  return {table, count};
}

std::string default_of(const Item& item) {
  if (const std::size_t size = number_size(item.Format))
    return property_list::number_bytes(numbers_of(item).fallback, size);
  if (!item.lpDefault) return {};
  if (is_text(item.Format)) return bytes_of(static_cast<LPCWSTR>(item.lpDefault));
  return std::string(bytes_at(item.lpDefault, item.Minimum));
}

Result<std::string> read_data(HKEY key, const Item& item) {
  if (has_flag(item, RESUTIL_PROPITEM_IN_MEMORY)) return std::string();
  auto stored = read_value(key, subkey_of(item), item.Name);
  if (stored.error() == Error::FileNotFound) return std::string();
  if (!stored) return stored.error();
  stored->data = property_list::terminated_data(stored->type, std::move(stored->data));
  if (is_text(item.Format) && (stored->type == REG_SZ || stored->type == REG_EXPAND_SZ))
    return bytes_of(text_of(stored->data));
  if (stored->type != property_list::registry_type_of(item.Format)) return Error::InvalidParameter;
  if (item.Format == CLUSPROP_FORMAT_WORD && stored->data.size() == sizeof(DWORD)) stored->data.resize(sizeof(WORD));
  ListedValue value = value_of(item, std::move(stored->data));
  if (!property_list::is_well_formed(value)) return Error::InvalidParameter;
  return std::move(value.data);
}

Result<ListedProperty> read_property(HKEY key, const Item& item) {
  auto data = read_data(key, item);
  if (!data) return data.error();
  return listed(item, data->empty() ? default_of(item) : *std::move(data));
}

Result<ListedProperty> listed(const Item& item, std::string data) {
  auto name = narrow(item.Name);
  if (!name) return name.error();
  if (data.empty() && is_text(item.Format)) data = bytes_of(Text());
  return ListedProperty{*std::move(name), {value_of(item, std::move(data))}};
}

void add_write(std::vector<Write>& writes, const Item& item, const std::string& data) {
  if (has_flag(item, RESUTIL_PROPITEM_IN_MEMORY)) return;
  writes.push_back({subkey_of(item), item.Name, {}});
  if (!data.empty()) writes.back().value = *property_list::stored_value(value_of(item, data));
}

Status add_write(std::vector<Write>& writes, const ListedProperty& property) {
  const auto value = only_value(property);
  auto stored = value ? property_list::stored_value(*value) : value.error();
  if (!stored) return stored.error();
  writes.push_back({{}, wide(property.name), {}});
  if (!stored->data.empty()) writes.back().value = *std::move(stored);
  return {};
}

Table::Table(const Item* table) {
  for (const Item& item : items_of(table))
    if (const auto name = narrow(item.Name)) by_folded_name_.emplace(fold_case(*name), &item);
}

const Item* Table::find(const std::string& name) const {
  const auto found = by_folded_name_.find(fold_case(name));
  return found == by_folded_name_.end() ? nullptr : found->second;
}

Properties Table::unknown_of(Properties properties) const {
  std::erase_if(properties, [&](const ListedProperty& property) { return find(property.name) != nullptr; });
  return properties;
}

Result<std::vector<Setting>> Table::settings_of(const Properties& properties, bool allow_unknown) const {
  std::vector<Setting> settings;
  for (const ListedProperty& property : properties) {
    const Item* const item = find(property.name);
    if (!item && allow_unknown) continue;
    if (!item) return Error::InvalidParameter;
    auto data = data_to_set(*item, property);
    if (!data) return data.error();
    settings.push_back({item, *std::move(data)});
  }
  return settings;
}

}  // namespace clus::resutils
