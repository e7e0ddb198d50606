#pragma once
// An instance or a class as XML. Source: DMTF, DSP0201, with WMI's element PROPERTY.OBJECT for embedded objects.
//
// It serves the clients that ask COM or the scripting interface for the text of an object. Pure; nothing reads XML
// back.
#include "cim/instance.hpp"

namespace clus::cim {

// It has no qualifiers, methods or system properties. A character that XML forbids becomes U+FFFD.
std::string xml_text(const Instance& instance);

}  // namespace clus::cim
