#pragma once
// Compares the output of a disturbed run with that of the undisturbed ones, value by value. Pure.
//
// The order of records does not count, but their number does. A value that differs among the undisturbed runs matches
// anything, and a record that only some of them have may be missing.
#include "explore/output_values.hpp"

namespace clusctl::explore {

struct ChangedRecord {
  OutputRecord usual, seen;
  std::vector<OutputValue> gone, come;
};

struct OutputChange {
  std::vector<ChangedRecord> changed;  // they have the same fields or label, or half of their words
  OutputRecords missing, added;

  bool loses_something() const { return !changed.empty() || !missing.empty(); }
};

// `usual` has at least one run.
OutputChange compare_output(OutputRecords seen, std::vector<OutputRecords> usual);

}  // namespace clusctl::explore
