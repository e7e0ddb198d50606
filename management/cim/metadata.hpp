#pragma once
// What WMI tells about every class and instance: system properties, qualifiers and MOF text.
//
// None of this is stored. Pure functions derive it from the schema when a front end or a WHERE clause asks, so that all
// front ends give the same answers.
#include "cim/instance.hpp"

namespace clus::cim {

// __CLASS, __PATH and the like.
const ClassPtr& system_class();
Instance system_properties(const Instance& instance);

// A qualifier is a boolean, a sint32 or a string.
NamedValues qualifiers_of(const Class& type);
NamedValues qualifiers_of(const Member& member);
NamedValues qualifiers_of(const Method& method);
Type type_of_qualifier(const Value& value);

std::string mof_text(const Instance& instance);

}  // namespace clus::cim
