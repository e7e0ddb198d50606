#pragma once
// Splits the output of a program into values, so that their layout does not count. Pure.
//
//   JSON   a record for each object, whether compact, indented or one on each line. A value is named by its member
//   CSV    a record for each row. A value is named by its column
//   text   a record for each line, and a value for each word. It is named by the word before it
//
// Dates, times of day and durations are masked. Nothing else is: an address or a version is a value like any other.
#include <cstdint>
#include <string>
#include <vector>

#include "explore/streams.hpp"

namespace clusctl::explore {

struct OutputValue {
  std::string name, text;
  bool is_field = false;  // the name is that of a member or a column
};

struct OutputRecord {
  std::string shown;
  std::vector<OutputValue> values;  // at least one
};

using OutputRecords = std::vector<OutputRecord>;

// A number is a time, too, if it is within a day of `now_s`, the seconds since 1970, or of a finer count.
OutputRecords records_in(const Lines& lines, std::int64_t now_s);

// Converts UTF-8 and UTF-16, also both in one stream, to lines of UTF-8 without colours. Empty lines are left out.
Lines decoded_lines(std::string_view bytes);

}  // namespace clusctl::explore
