#include "property_list/property_list.hpp"

#include <algorithm>
#include <bit>
#include <set>

#include "base/text.hpp"

namespace clus::property_list {
namespace {

constexpr std::size_t padding(std::size_t size) { return (4 - size % 4) % 4; }

void put_number(std::string& out, std::uint64_t number, std::size_t size = 4) {
  char bytes[sizeof number];
  for (std::size_t i = 0; i < sizeof number; ++i) bytes[i] = static_cast<char>(number >> 8 * i);
  out.append(bytes, std::min(size, sizeof number));
}

void put_value(std::string& out, std::uint32_t value_syntax, std::string_view data) {
  put_number(out, value_syntax);
  put_number(out, data.size());
  out += data;
  out.append(padding(data.size()), '\0');
}

void put_values(std::string& out, const std::vector<ListedValue>& values) {
  for (const ListedValue& value : values) put_value(out, value.syntax, value.data);
  put_number(out, syntax::kEndMark);
}

void put_property(std::string& out, const ListedProperty& property) {
  put_value(out, syntax::kName, text_bytes(property.name));
  put_values(out, property.values);
}

std::u16string units_in(std::string_view data) {
  std::u16string units(data.size() / 2, u'\0');
  for (std::size_t i = 0; i < units.size(); ++i) units[i] = static_cast<char16_t>(number_in(data.substr(2 * i, 2)));
  return units;
}

// Returns whether `data` is exactly one valid UTF-16 string with its terminator.
bool is_one_text(std::string_view data) {
  const std::u16string text = text_in(data);
  return data.size() == 2 * (text.size() + 1) && number_in(data.substr(data.size() - 2)) == 0 && to_utf8(text);
}

// Returns whether `data` is a valid UTF-16 multi-string. An empty multi-string may have one terminator or two.
bool are_texts(std::string_view data) {
  const std::u16string units = units_in(data), end(std::min<std::size_t>(units.size(), 2), u'\0');
  return data.size() % 2 == 0 && units.ends_with(end) && to_utf8(units);
}

std::optional<std::uint32_t> next_number(std::string_view bytes) {
  if (bytes.size() < 4) return std::nullopt;
  return static_cast<std::uint32_t>(number_in(bytes.substr(0, 4)));
}

Result<ListedProperty> take_property(std::string_view& bytes, bool strict) {
  if (next_number(bytes).value_or(syntax::kName) != syntax::kName) return Error::InvalidData;
  const auto name = take_value(bytes);
  if (!name) return name.error();
  ListedProperty property{to_utf8(text_in(name->data)).value_or(""), {}};
  if (property.name.empty() || (strict && !is_one_text(name->data))) return Error::InvalidData;
  while (next_number(bytes) != syntax::kEndMark) {
    auto value = take_value(bytes);
    if (!value) return value.error();
    if (strict && !is_well_formed(*value)) return Error::InvalidData;
    property.values.push_back(*std::move(value));
  }
  bytes.remove_prefix(4);
  if (property.values.empty()) return Error::InvalidData;
  return property;
}

Result<std::vector<ListedProperty>> read_list(std::string_view bytes, bool strict, std::size_t most) {
  constexpr std::size_t kLeast = 12;  // lower bound for the size of a property, in bytes
  const auto count = next_number(bytes);
  if (!count || *count > (bytes.size() - 4) / kLeast) return Error::InsufficientBuffer;
  if (*count > most) return Error::NoSystemResources;
  bytes.remove_prefix(4);
  std::vector<ListedProperty> properties;
  std::set<std::string> names;
  for (std::uint32_t i = 0; i < *count; ++i) {
    auto property = take_property(bytes, strict);
    if (!property) return property.error();
    if (strict && !names.insert(fold_case(property->name)).second) return Error::InvalidData;
    properties.push_back(*std::move(property));
  }
  return properties;
}

}  // namespace

std::string write_property_list(const std::vector<ListedProperty>& properties) {
  std::string out;
  put_number(out, properties.size());
  for (const ListedProperty& property : properties) put_property(out, property);
  put_number(out, syntax::kEndMark);
  return out;
}

std::string write_property(const ListedProperty& property) {
  std::string out;
  put_property(out, property);
  return out;
}

std::string write_value_list(const std::vector<ListedValue>& values) {
  std::string out;
  put_values(out, values);
  return out;
}

Result<std::vector<ListedProperty>> read_property_list(std::string_view bytes, std::size_t most) {
  return read_list(bytes, true, most);
}

Result<std::vector<ListedProperty>> read_any_property_list(std::string_view bytes) {
  return read_list(bytes, false, SIZE_MAX);
}

Result<std::vector<ListedValue>> read_value_list(std::string_view bytes) { return take_value_list(bytes); }

Result<std::vector<ListedValue>> take_value_list(std::string_view& bytes) {
  std::vector<ListedValue> values;
  while (!bytes.empty() && next_number(bytes) != syntax::kEndMark) {
    auto value = take_value(bytes);
    if (!value) return value.error();
    values.push_back(*std::move(value));
  }
  if (!bytes.empty()) bytes.remove_prefix(4);
  return values;
}

Result<ListedValue> take_value(std::string_view& bytes) {
  constexpr std::size_t kHead = 8;
  if (bytes.size() < kHead) return Error::InsufficientBuffer;
  const auto size = static_cast<std::size_t>(number_in(bytes.substr(4, 4)));
  if (size > bytes.size() - kHead) return Error::InsufficientBuffer;
  ListedValue value{next_number(bytes).value(), std::string(bytes.substr(kHead, size))};
  bytes.remove_prefix(std::min(bytes.size(), kHead + size + padding(size)));
  return value;
}

bool is_well_formed(const ListedValue& value) {
  if (value.data.empty()) return true;  // an empty value deletes or resets the property
  if (const std::size_t size = number_size(value.format())) return value.data.size() == size;
  if (is_text(value.format())) return is_one_text(value.data);
  return value.format() != format::kTextList || are_texts(value.data);
}

std::size_t number_size(std::uint32_t value_format) {
  switch (value_format) {
    case format::kWord:
      return 2;
    case format::kNumber:
    case format::kSigned:
      return 4;
    case format::kBigNumber:
    case format::kBigSigned:
    case format::kTime:
      return 8;
    default:
      return 0;
  }
}

bool is_text(std::uint32_t value_format) {
  return value_format == format::kText || value_format == format::kExpandText || value_format == format::kExpandedText;
}

std::string text_bytes(std::string_view utf8) {
  static_assert(std::endian::native == std::endian::little);
  const std::u16string units = to_utf16(utf8);
  return {reinterpret_cast<const char*>(units.c_str()), (units.size() + 1) * sizeof(char16_t)};
}

std::string texts_bytes(const std::vector<std::string>& utf8) {
  std::string out;
  for (const std::string& text : utf8) out += text_bytes(text);
  put_number(out, 0, 2);
  return out;
}

std::string number_bytes(std::uint64_t number, std::size_t size) {
  std::string out;
  put_number(out, number, size);
  return out;
}

std::uint64_t number_in(std::string_view data) {
  std::uint64_t number = 0;
  for (std::size_t i = 0; i < data.size() && i < 8; ++i)
    number |= std::uint64_t{static_cast<unsigned char>(data[i])} << 8 * i;
  return number;
}

std::u16string text_in(std::string_view data) {
  std::u16string units = units_in(data);
  units.resize(std::min(units.find(u'\0'), units.size()));
  return units;
}

std::vector<std::u16string> texts_in(std::string_view data) {
  std::u16string units = units_in(data);
  units.resize(units.find_last_not_of(u'\0') + 1);
  std::vector<std::u16string> texts;
  for (std::size_t at = 0; at < units.size(); at += texts.back().size() + 1) texts.emplace_back(units.c_str() + at);
  return texts;
}

}  // namespace clus::property_list
