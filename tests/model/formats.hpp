#pragma once
// Puts values of the registry into property lists.
#include <cstdint>

#include "model/properties/property_list.hpp"
#include "property_list/registry_values.hpp"

namespace clus::model {

inline Format format_of(ValueType type) {
  return static_cast<Format>(property_list::format_of_registry_type(static_cast<std::uint32_t>(type)));
}

}  // namespace clus::model
