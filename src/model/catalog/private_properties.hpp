#pragma once
// The private properties that the resources of a type have by its documentation. They stand as values of the key
// Parameters below that of the resource; any other value there is an unknown property, which may be set freely.
#include <span>
#include <string>
#include <string_view>

#include "model/catalog/object_kind.hpp"
#include "model/catalog/property.hpp"

namespace clus::model {

inline constexpr char kParameters[] = "Parameters";

// Returns the path of that key for any object.
std::string parameters_path(ObjectKind kind, std::string_view id);

// Of a type by its name in any case; none when nothing is known of it.
std::span<const Property> private_properties(std::string_view type);

// Those of the type itself, which are settings for all its resources.
std::span<const Property> private_properties_of_type(std::string_view type);

}  // namespace clus::model
