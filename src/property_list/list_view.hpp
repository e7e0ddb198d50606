#pragma once
// Parses property lists without copying their data, for callers that read thousands of lists.
#include "property_list/property_list.hpp"

namespace clus::property_list {

// A property's name and first value. The views point into the bytes of the property list.
struct PropertyView {
  std::string_view name;  // UTF-16, with the terminator
  std::uint32_t format = 0;
  std::string_view data;

  bool is_named(std::string_view ascii) const;  // whether the property has this name, ignoring case
};

// Appends views of a list's properties to `properties`. Returns false if the list is malformed. Empty input is an empty
// list.
bool view_property_list(std::string_view bytes, std::vector<PropertyView>& properties);

}  // namespace clus::property_list
