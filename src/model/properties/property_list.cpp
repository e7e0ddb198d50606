#include "model/properties/property_list.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "base/limit.hpp"
#include "base/text.hpp"

namespace clus::model {
namespace {

constexpr std::size_t kAlignment = 4;

void put_number(std::string& out, std::uint64_t number, int bytes = 4) {
  for (int shift = 0; shift < bytes * 8; shift += 8) out += static_cast<char>(number >> shift);
}

void put_value(std::string& out, std::uint32_t syntax, std::string_view data) {
  put_number(out, syntax);
  put_number(out, data.size());
  out += data;
  out.append((kAlignment - data.size() % kAlignment) % kAlignment, '\0');
}

std::uint64_t number_in(std::string_view data) {
  std::uint64_t number = 0;
  for (std::size_t i = 0; i < data.size() && i < 8; ++i) number |= std::uint64_t{static_cast<unsigned char>(data[i])} << 8 * i;
  return number;
}

std::u16string units_in(std::string_view data) {
  std::u16string units;
  for (std::size_t i = 0; i + 1 < data.size(); i += 2) units += static_cast<char16_t>(number_in(data.substr(i, 2)));
  return units;
}

// The text of whole units, the last of which is its first terminator.
std::optional<std::string> text_in(std::string_view data) {
  const std::u16string units = units_in(data);
  if (data.size() % 2 != 0 || units.empty() || units.find(u'\0') != units.size() - 1) return std::nullopt;
  return to_utf8(std::u16string_view(units).substr(0, units.size() - 1));
}

Format format_in(std::uint32_t value_syntax) { return static_cast<Format>(value_syntax & 0xFFFF); }

bool has_its_bytes(std::uint32_t value_syntax, std::string_view data) {
  const auto is_texts = [&] {             // none is one terminator, or two
    const std::u16string units = units_in(data), end(std::min<std::size_t>(units.size(), 2), u'\0');
    return data.size() % 2 == 0 && units.ends_with(end) && to_utf8(units);
  };
  if (data.empty()) return true;          // a value that is taken away
  switch (value_syntax & 0xFFFF) {
    case 2: case 7: return data.size() == 4;                     // DWORD, LONG
    case 3: case 4: case 8: return text_in(data).has_value();    // SZ, EXPAND_SZ, EXPANDED_SZ
    case 5: return is_texts();                                   // MULTI_SZ
    case 6: case 10: case 12: return data.size() == 8;           // ULARGE_INTEGER, LARGE_INTEGER, FILETIME
    case 11: return data.size() == 2;                            // WORD
    default: return true;
  }
}

class ListReader {
 public:
  explicit ListReader(std::string_view bytes) : rest_(bytes) {}

  std::optional<std::uint32_t> number() {
    if (rest_.size() < 4) return ends();
    return static_cast<std::uint32_t>(number_in(take(4)));
  }

  std::optional<std::string_view> data() {
    const auto size = number();
    if (!size) return std::nullopt;
    if (*size > rest_.size()) return ends();
    const std::string_view found = take(*size);
    take(std::min(rest_.size(), (kAlignment - *size % kAlignment) % kAlignment));
    return found;
  }

  std::size_t left() const { return rest_.size(); }
  Error error() const { return ended_ ? Error::InsufficientBuffer : Error::InvalidData; }
  std::nullopt_t ends() {
    ended_ = true;
    return std::nullopt;
  }

 private:
  std::string_view take(std::size_t count) {
    const std::string_view taken = rest_.substr(0, count);
    rest_.remove_prefix(count);
    return taken;
  }
  std::string_view rest_;
  bool ended_ = false;          // before what it says is over
};

std::optional<ListedProperty> read_property(ListReader& in) {
  const auto name_syntax = in.number();
  const auto name_data = name_syntax == syntax::kName ? in.data() : std::nullopt;
  const auto name = name_data ? text_in(*name_data) : std::nullopt;
  if (!name || name->empty()) return std::nullopt;
  ListedProperty property{*name, {}};
  for (;;) {
    const auto value_syntax = in.number();
    if (!value_syntax) return std::nullopt;
    if (*value_syntax == syntax::kEndMark) break;
    const auto data = in.data();
    if (!data || !has_its_bytes(*value_syntax, *data)) return std::nullopt;
    property.values.push_back({*value_syntax, std::string(*data)});
  }
  return property.values.empty() ? std::nullopt : std::optional(std::move(property));
}

}  // namespace

bool is_well_formed(const ListedValue& value) { return has_its_bytes(value.syntax, value.data); }

std::string text_bytes(std::string_view utf8) {
  std::string out;
  for (const char16_t unit : to_utf16(utf8)) put_number(out, unit, 2);
  put_number(out, 0, 2);
  return out;
}

std::string number_bytes(std::uint32_t number) {
  std::string out;
  put_number(out, number);
  return out;
}

std::string write_value_list(const std::vector<ListedValue>& values) {
  std::string out;
  for (const ListedValue& value : values) put_value(out, value.syntax, value.data);
  put_number(out, syntax::kEndMark);
  return out;
}

std::string write_property_list(const std::vector<ListedProperty>& properties) {
  std::string out;
  put_number(out, properties.size());
  for (const ListedProperty& property : properties) {
    put_value(out, syntax::kName, text_bytes(property.name));
    out += write_value_list(property.values);
  }
  put_number(out, syntax::kEndMark);
  return out;
}

Result<std::vector<ListedProperty>> read_property_list(std::string_view bytes) {
  constexpr std::size_t kLeast = 12;      // bytes of a property, whatever it is
  ListReader in(bytes);
  const auto count = in.number();
  if (!count || *count > in.left() / kLeast) return Error::InsufficientBuffer;
  constexpr std::size_t kMost = 16'000;   // a record finds each by going through all
  if (*count > kMost)
    return limit::exceeded(Error::NoSystemResources, "The property list has", limit::count(kMost, "properties"),
                           "Divide it into several lists.");
  std::vector<ListedProperty> properties;
  std::set<std::string> names;
  for (std::uint32_t i = 0; i < *count; ++i) {
    auto property = read_property(in);
    if (!property) return in.error();
    if (!names.insert(fold_case(property->name)).second) return Error::InvalidData;
    properties.push_back(*std::move(property));
  }
  return properties;
}

ListedValue listed_value(const Value& value, Format format) {
  return {syntax::kListValue | static_cast<std::uint32_t>(format), value.data};
}

Format format_of(ValueType type) {
  switch (type) {
    case ValueType::Text: return Format::Text;
    case ValueType::ExpandText: return Format::ExpandText;
    case ValueType::Number: return Format::Number;
    case ValueType::TextList: return Format::TextList;
    case ValueType::BigNumber: return Format::BigNumber;
    default: return Format::Binary;
  }
}

Result<Value> registry_value(const std::string& name, const ListedValue& value) {
  if (value.syntax >> 16 != syntax::kListValue >> 16) return Error::InvalidData;
  Value out{name, ValueType::Binary, value.data};
  switch (static_cast<std::uint32_t>(format_in(value.syntax))) {
    case 2: case 7: out.type = ValueType::Number; break;
    case 11: out.type = ValueType::Number, out.data.resize(value.data.empty() ? 0 : 4); break;
    case 3: case 8: out.type = ValueType::Text; break;
    case 4: out.type = ValueType::ExpandText; break;
    case 5: out.type = ValueType::TextList; break;
    case 6: case 10: case 12: out.type = ValueType::BigNumber; break;
    default: break;
  }
  return out;
}

ListedValue listed_unknown(const Value& value) {
  ListedValue listed = listed_value(value, format_of(value.type));
  return is_well_formed(listed) ? listed : listed_value(value, Format::Binary);
}

}  // namespace clus::model
