#pragma once
// Property lists, as control codes carry them: a count, then for each property its name, one or more values and an end
// mark. A value is its syntax, the bytes it has, and these, filled up to a multiple of four. Pure.
// Lists of real clusters have one more end mark behind the last property, which no page mentions. So have ours.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace clus::property_list {

// CLUSTER_PROPERTY_FORMAT.
namespace format {
inline constexpr std::uint32_t kBinary = 1, kNumber = 2, kText = 3, kExpandText = 4, kTextList = 5, kBigNumber = 6;
inline constexpr std::uint32_t kSigned = 7, kExpandedText = 8, kBigSigned = 10, kWord = 11, kTime = 12;
}  // namespace format

// CLUSPROP_SYNTAX: the type in the high word, the format in the low one.
namespace syntax {
inline constexpr std::uint32_t kEndMark = 0, kName = 0x0004'0003, kListValue = 0x0001'0000, kClass = 0x0002'0002;
inline constexpr std::uint32_t kExpandedText = kListValue | format::kExpandedText, kWord = kListValue | format::kWord;
}  // namespace syntax

struct ListedValue {
  std::uint32_t syntax = 0;
  std::string data;  // as it stands in the list, without what fills it up

  std::uint32_t format() const { return syntax & 0xFFFF; }
  bool operator==(const ListedValue&) const = default;
};

struct ListedProperty {
  std::string name;
  std::vector<ListedValue> values;
  bool operator==(const ListedProperty&) const = default;
};

// ---- writing --------------------------------------------------------------------------------------------------------

std::string write_property_list(const std::vector<ListedProperty>& properties);

// Writes one property with its end mark, as it stands in a list.
std::string write_property(const ListedProperty& property);

// Writes values without a name, with an end mark behind them.
std::string write_value_list(const std::vector<ListedValue>& values);

// ---- reading --------------------------------------------------------------------------------------------------------

// Reads a list that is to be stored, and ignores what follows its last property.
//   InsufficientBuffer  it ends too early, or counts more than there is
//   InvalidData         it is not what is said above; a name is empty, no UTF-16, without its terminator or there twice;
//                       a value is not well formed
//   NoSystemResources   it counts more than `most` properties
Result<std::vector<ListedProperty>> read_property_list(std::string_view bytes, std::size_t most = SIZE_MAX);

// Reads a list that is only to be looked at. A name ends at its first terminator and may come twice, and a value may
// have any bytes.
Result<std::vector<ListedProperty>> read_any_property_list(std::string_view bytes);

// Reads values of any bytes, up to an end mark or the end.
Result<std::vector<ListedValue>> read_value_list(std::string_view bytes);

// These remove from `bytes` what they read: a value with what fills it up, or values with their end mark.
Result<ListedValue> take_value(std::string_view& bytes);
Result<std::vector<ListedValue>> take_value_list(std::string_view& bytes);

// ---- the bytes of a value -------------------------------------------------------------------------------------------

// Returns whether a value has the bytes that its format has, or none at all.
bool is_well_formed(const ListedValue& value);

// Returns the bytes that a number of this format has; 0 for a format that is no number.
std::size_t number_size(std::uint32_t value_format);
bool is_text(std::uint32_t value_format);  // one text, in any of its three formats

std::string text_bytes(std::string_view utf8);                  // UTF-16LE, with the terminator
std::string texts_bytes(const std::vector<std::string>& utf8);  // each with its terminator, and one more
std::string number_bytes(std::uint64_t number, std::size_t size = 4);

// These take any bytes. A text ends at its first terminator; the texts end where only terminators follow.
std::uint64_t number_in(std::string_view data);
std::u16string text_in(std::string_view data);
std::vector<std::u16string> texts_in(std::string_view data);

}  // namespace clus::property_list
