#pragma once
// Reads and writes the property lists of control codes. A list is a count, then for each property a name, one or more
// values and an end mark. A value is a syntax, a byte count and the data, padded to a multiple of four bytes. Windows
// clusters add an undocumented end mark after the last property, and so does this writer.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace clus::property_list {

// The values of CLUSTER_PROPERTY_FORMAT.
namespace format {
inline constexpr std::uint32_t kBinary = 1, kNumber = 2, kText = 3, kExpandText = 4, kTextList = 5, kBigNumber = 6;
inline constexpr std::uint32_t kSigned = 7, kExpandedText = 8, kBigSigned = 10, kWord = 11, kTime = 12;
}  // namespace format

// Values of CLUSPROP_SYNTAX, which has the type in the high word and the format in the low word.
namespace syntax {
inline constexpr std::uint32_t kEndMark = 0, kName = 0x0004'0003, kListValue = 0x0001'0000, kClass = 0x0002'0002;
inline constexpr std::uint32_t kExpandedText = kListValue | format::kExpandedText, kWord = kListValue | format::kWord;
}  // namespace syntax

struct ListedValue {
  std::uint32_t syntax = 0;
  std::string data;  // the value's bytes, without padding

  std::uint32_t format() const { return syntax & 0xFFFF; }
  bool operator==(const ListedValue&) const = default;
};

struct ListedProperty {
  std::string name;
  std::vector<ListedValue> values;
  bool operator==(const ListedProperty&) const = default;
};

std::string write_property_list(const std::vector<ListedProperty>& properties);

// Serializes one property with its end mark, without the count that begins a list.
std::string write_property(const ListedProperty& property);

// Serializes a value list: unnamed values, followed by an end mark.
std::string write_value_list(const std::vector<ListedValue>& values);

// Parses and validates a property list that is going to be stored. Ignores bytes after the last property. Errors:
//   InsufficientBuffer  the list is truncated, or has fewer properties than its count
//   InvalidData         the structure or a value is malformed, or a name is empty, invalid UTF-16, unterminated or
//                       repeated
//   NoSystemResources   the count exceeds `most`
Result<std::vector<ListedProperty>> read_property_list(std::string_view bytes, std::size_t most = SIZE_MAX);

// Parses a property list leniently, for lookups rather than storing. A name ends at its first terminator and may be
// repeated, and the data of values is not validated.
Result<std::vector<ListedProperty>> read_any_property_list(std::string_view bytes);

// Parses a value list up to an end mark or the end of the input, without validating the data.
Result<std::vector<ListedValue>> read_value_list(std::string_view bytes);

// take_value() parses one value from the front of `bytes`, and take_value_list() all values up to an end mark. Both
// advance `bytes` past what they parsed.
Result<ListedValue> take_value(std::string_view& bytes);
Result<std::vector<ListedValue>> take_value_list(std::string_view& bytes);

// Returns whether a value's data is valid for its format. Empty data is always valid.
bool is_well_formed(const ListedValue& value);

// Returns the size in bytes of a numeric format, or 0 for other formats.
std::size_t number_size(std::uint32_t value_format);
bool is_text(std::uint32_t value_format);  // true for SZ, EXPAND_SZ and EXPANDED_SZ

std::string text_bytes(std::string_view utf8);                  // encodes as null-terminated UTF-16LE
std::string texts_bytes(const std::vector<std::string>& utf8);  // encodes as a MULTI_SZ
std::string number_bytes(std::uint64_t number, std::size_t size = 4);

// These functions decode a value's data as a number, string or multi-string, and tolerate malformed input. A string
// ends at its first terminator; a multi-string ends where only terminators follow.
std::uint64_t number_in(std::string_view data);
std::u16string text_in(std::string_view data);
std::vector<std::u16string> texts_in(std::string_view data);

}  // namespace clus::property_list
