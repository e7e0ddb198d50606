#pragma once
// The metadata of WMI classes and instances: system properties, qualifiers and MOF text.
//
// None of this is stored. Pure functions derive it from the schema on demand, so all front ends give the same answers.
#include "cim/instance.hpp"

namespace clus::cim {

// Returns the pseudo-class whose members are WMI's system properties, such as __CLASS and __PATH.
const ClassPtr& system_class();
Instance system_properties(const Instance& instance);

// These return WMI qualifiers, such as "key". A qualifier's value is a boolean, a sint32 or a string.
NamedValues qualifiers_of(const Class& type);
NamedValues qualifiers_of(const Member& member);
NamedValues qualifiers_of(const Method& method);
Type type_of_qualifier(const Value& value);

std::string mof_text(const Instance& instance);

}  // namespace clus::cim
