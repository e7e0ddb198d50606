#pragma once
// How a value of a property list stands in the registry, and back. Pure.
#include "property_list/property_list.hpp"

namespace clus::property_list {

struct StoredValue {
  std::uint32_t type = 0;  // REG_SZ and so on
  std::string data;
  bool operator==(const StoredValue&) const = default;
};

// A format that the registry has no type for takes one that it has: LONG and WORD that of a number, LARGE_INTEGER and
// FILETIME that of a big one, and all that is unknown that of bytes.
std::uint32_t registry_type_of(std::uint32_t value_format);
std::uint32_t format_of_registry_type(std::uint32_t type);

// InvalidData: its syntax is not that of a property's value.
Result<StoredValue> stored_value(const ListedValue& value);

// Returns the data of a stored string or multi-string as every reader takes it: a string ends at its first terminator,
// and missing terminators are added. Other data, and none, stays as it is.
std::string terminated_data(std::uint32_t type, std::string data);

// Lists a value that no table knows, whatever a program has put there. What is not what its type says is told as bytes.
ListedValue listed_as_stored(std::uint32_t type, std::string data);

}  // namespace clus::property_list
