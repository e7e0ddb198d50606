#pragma once
// Formats a WMI instance or class as XML, for SWbemObjectEx.GetText_. Parsing XML is not supported.
// Source: DMTF DSP0201, with WMI's element PROPERTY.OBJECT for embedded objects.
#include "cim/instance.hpp"

namespace clus::cim {

// Returns the object as XML, without qualifiers, methods or system properties. Characters that XML forbids become
// U+FFFD.
std::string xml_text(const Instance& instance);

}  // namespace clus::cim
