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

ListedValue listed_as_stored(std::uint32_t type, std::string data) {
  ListedValue value{syntax::kListValue | format_of_registry_type(type), std::move(data)};
  if (!is_well_formed(value)) value.syntax = syntax::kListValue | format::kBinary;
  return value;
}

}  // namespace clus::property_list
