#pragma once
// Finds one value in a property list.
#include <initializer_list>

#include "property_list/property_list.hpp"
#include "resutils/edge.hpp"

namespace clus::resutils {

// Returns the value of the property `name`, trying the formats in order. Fails with FileNotFound if the list lacks the
// property, and with InvalidData if the list is malformed or no value has one of the formats.
Result<property_list::ListedValue> find_value(std::string_view list, TextView name,
                                              std::initializer_list<DWORD> formats);

}  // namespace clus::resutils
