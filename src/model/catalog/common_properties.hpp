#pragma once
// The common properties of each kind of objects, as the documentation has them for the version that is told to callers.
// They stand as values of the same names in the keys of the objects, those that have been set; any other value there,
// and whatever stands in the key Parameters below, is a private or unknown property.
#include <cstdint>
#include <span>
#include <string_view>

#include "model/catalog/object_kind.hpp"
#include "model/catalog/record.hpp"
#include "model/catalog/property.hpp"

namespace clus::model {

std::span<const Property> common_properties(ObjectKind kind);

// Of the properties that one that is called so in any case; null: there is none.
const Property* find_property(std::span<const Property> properties, std::string_view name);

// Returns the type of the registry in which a property of this format is stored.
ValueType type_of(Format format);

// Returns what a property is while nobody has set it.
Value default_value(const Property& property);

// A number as the key says it, or else as the table does. The property is one of the kind.
std::uint32_t number_of(const Record& key, ObjectKind kind, std::string_view property);

}  // namespace clus::model
