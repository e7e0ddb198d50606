#pragma once
// Control codes: what each does to which kinds of objects. The functions of control.cpp look at handles and buffers alone; the
// table is in codes.cpp.
#include <string>
#include <string_view>

#include "api/edge/objects.hpp"
#include "faults/conditions.hpp"
#include "model/properties/properties.hpp"

namespace clus::api {

// What a code is sent to.
struct ControlTarget {
  const ClusterObject& cluster;
  model::Target object;
  std::string name;            // as it was when the handle was opened
};

// One code, sent to an object that is there. What it answers with, as bytes. InvalidFunction: there is no such code for objects
// of its kind; and what the code itself says. `dwControlCode` names the kind of object, too. `output_cb` is the size of the
// caller's buffer.
Result<std::string> control(const ControlTarget& target, DWORD code, std::string_view input, std::size_t output_cb);

// A code without its object.
constexpr DWORD function_of(DWORD code) { return code & 0x00FF'FFFF; }

// Whether a code changes something: then a handle for reading may not send it.
inline bool modifies(DWORD code) { return faults::code_modifies(code); }

// Whether a null input is BadStubData, as the pages say of what takes a property list, and of maintenance.
inline bool needs_input(DWORD code) {
  switch (function_of(code)) {
    case CLCTL_SET_COMMON_PROPERTIES: case CLCTL_VALIDATE_COMMON_PROPERTIES:
    case CLCTL_SET_PRIVATE_PROPERTIES: case CLCTL_VALIDATE_PRIVATE_PROPERTIES:
    case CLCTL_SET_ACCOUNT_ACCESS: case CLCTL_SET_MAINTENANCE_MODE: return true;
    default: return false;
  }
}

}  // namespace clus::api
