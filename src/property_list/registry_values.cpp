#include "property_list/registry_values.hpp"

namespace clus::property_list {
namespace {

constexpr std::uint32_t kRegText = 1, kRegExpandText = 2, kRegBinary = 3, kRegNumber = 4, kRegTextList = 7;
constexpr std::uint32_t kRegBigNumber = 11;

}  // namespace

std::uint32_t registry_type_of(std::uint32_t value_format) {
  if (const std::size_t size = number_size(value_format)) return size == 8 ? kRegBigNumber : kRegNumber;
  if (is_text(value_format)) return value_format == format::kExpandText ? kRegExpandText : kRegText;
  return value_format == format::kTextList ? kRegTextList : kRegBinary;
}

std::uint32_t format_of_registry_type(std::uint32_t type) {
  for (const auto each : {format::kNumber, format::kText, format::kExpandText, format::kTextList, format::kBigNumber})
    if (registry_type_of(each) == type) return each;
  return format::kBinary;
}

Result<StoredValue> stored_value(const ListedValue& value) {
  if (value.syntax != (syntax::kListValue | value.format())) return Error::InvalidData;
  StoredValue stored{registry_type_of(value.format()), value.data};
  if (value.format() == format::kWord && !stored.data.empty()) stored.data.resize(4);
  return stored;
}

std::string terminated_data(std::uint32_t type, std::string data) {
  constexpr std::string_view kTerminator("\0\0", 2);
  if (data.empty()) return data;
  if (type == kRegText || type == kRegExpandText) {
    std::size_t size = 0;
    while (size + 2 <= data.size() && data.compare(size, 2, kTerminator) != 0) size += 2;
    if (size + 1 == data.size()) return data;  // ends with half a UTF-16 unit, so this is not a string
    data.resize(size);
    return data += kTerminator;
  }
  if (type != kRegTextList) return data;
  ListedValue list{syntax::kListValue | format::kTextList, std::move(data)};
  for (int added = 0; added < 2 && !is_well_formed(list); ++added) list.data += kTerminator;
  return std::move(list.data);
}

ListedValue listed_as_stored(std::uint32_t type, std::string data) {
  ListedValue value{syntax::kListValue | format_of_registry_type(type), terminated_data(type, data)};
  if (!is_well_formed(value)) value = {syntax::kListValue | format::kBinary, std::move(data)};
  return value;
}

}  // namespace clus::property_list
