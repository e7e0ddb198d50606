#pragma once
// Finds one value in a property list.
#include <initializer_list>

#include "property_list/property_list.hpp"
#include "resutils/edge.hpp"

namespace clus::resutils {

// Returns the value of the first of these formats that the property has.
// FileNotFound: the list has no such name. InvalidData: the list is malformed, or the property has no such value.
Result<property_list::ListedValue> find_value(std::string_view list, TextView name,
                                              std::initializer_list<DWORD> formats);

}  // namespace clus::resutils
