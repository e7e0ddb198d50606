#pragma once
// Compares the output of a run with an injected fault against fault-free baseline runs, value by value. Does no I/O.
//
// The order of records (lines, rows or JSON objects) is ignored, but their number counts. A value that differs among
// the baseline runs matches anything, and a record that only some baseline runs print may be missing.
#include "explore/output_values.hpp"

namespace clusctl::explore {

struct ChangedRecord {
  OutputRecord usual, seen;
  std::vector<OutputValue> gone, come;
};

struct OutputChange {
  // Pairs of similar records that differ in some values. Similar records share their field names, their first word, or
  // half of their values.
  std::vector<ChangedRecord> changed;
  OutputRecords missing, added;

  bool loses_something() const { return !changed.empty() || !missing.empty(); }
};

// Returns how the output `seen` differs from the baseline outputs `usual`, of which there must be at least one.
OutputChange compare_output(OutputRecords seen, std::vector<OutputRecords> usual);

}  // namespace clusctl::explore
