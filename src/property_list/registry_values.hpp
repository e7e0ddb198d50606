#pragma once
// Converts between property list values and cluster registry values.
#include "property_list/property_list.hpp"

namespace clus::property_list {

struct StoredValue {
  std::uint32_t type = 0;  // a registry type such as REG_SZ
  std::string data;
  bool operator==(const StoredValue&) const = default;
};

// Returns the registry type that stores a property format. LONG and WORD use REG_DWORD, LARGE_INTEGER and FILETIME use
// REG_QWORD, and unknown formats use REG_BINARY.
std::uint32_t registry_type_of(std::uint32_t value_format);
std::uint32_t format_of_registry_type(std::uint32_t type);

// Converts a property value to a registry value. Fails with InvalidData if the syntax is not CLUSPROP_TYPE_LIST_VALUE.
Result<StoredValue> stored_value(const ListedValue& value);

// Normalizes the data of a stored string or multi-string: cuts a string at its first terminator, and adds missing
// terminators. Empty data and other types are returned unchanged.
std::string terminated_data(std::uint32_t type, std::string data);

// Converts a registry value to a property value, choosing the format by the registry type. Data that is invalid for its
// type becomes binary.
ListedValue listed_as_stored(std::uint32_t type, std::string data);

}  // namespace clus::property_list
