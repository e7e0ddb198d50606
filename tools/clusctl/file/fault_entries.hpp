#pragma once
// Reads and writes the injected faults of a cluster file.
// Each is a JSON object with the options of `clusctl fault add`.
#include "json_tree.hpp"

namespace clusctl::file {

FaultEntry read_fault(const JsonValue& value, const Place& place);
JsonValue json_of(const FaultEntry& entry);
JsonValue schema_of_fault();

}  // namespace clusctl::file
