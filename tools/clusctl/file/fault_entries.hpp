#pragma once
// A fault as the file has it: an object of the options of `fault add`.
#include "json_tree.hpp"

namespace clusctl::file {

FaultEntry read_fault(const JsonValue& value, const Place& place);
JsonValue json_of(const FaultEntry& entry);
JsonValue schema_of_fault();

}  // namespace clusctl::file
