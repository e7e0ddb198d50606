#pragma once
// Property lists as the model takes and gives them: with its limit, and with the values of its records.
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "model/catalog/record.hpp"
#include "model/catalog/property.hpp"
#include "property_list/property_list.hpp"

namespace clus::model {

namespace syntax = property_list::syntax;
using property_list::is_well_formed;
using property_list::ListedProperty;
using property_list::ListedValue;
using property_list::number_bytes;
using property_list::text_bytes;
using property_list::write_property_list;
using property_list::write_value_list;

// As property_list::read_property_list, for as many properties as a record may take at once.
Result<std::vector<ListedProperty>> read_property_list(std::string_view bytes);

// A value of the registry as one of a list, and back: see property_list/registry_values.hpp.
ListedValue listed_value(const Value& value, Format format);
Result<Value> registry_value(const std::string& name, const ListedValue& value);
ListedValue listed_unknown(const Value& value);

}  // namespace clus::model
