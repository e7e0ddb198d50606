#pragma once
// The data types and values of CIM.
//
// A Value does not know its CIM type: all unsigned numbers are held in 64 bits, and times as strings. The type belongs
// to the Member, and convert() makes a value fit that type. All functions are pure. Strings are UTF-8.
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace clus::cim {

// CIM's scalar types, with the values of WMI's CIMTYPE_ENUMERATION.
enum class Scalar {
  Sint32 = 3,
  String = 8,
  Boolean = 11,
  Object = 13,
  Uint8 = 17,
  Uint16 = 18,
  Uint32 = 19,
  Sint64 = 20,
  Uint64 = 21,
  DateTime = 101,
  Reference = 102,
};

struct Type {
  Scalar scalar = Scalar::String;
  bool is_array = false;
  bool operator==(const Type&) const = default;
};

// Returns a type's name in MOF syntax, such as "uint32" or "string[]".
std::string name_of(Type type);
std::optional<Type> type_named(std::string_view name);

struct Instance;
using InstancePtr = std::shared_ptr<const Instance>;
using Instances = std::vector<InstancePtr>;  // an array of embedded objects; only WMI methods return these
using Texts = std::vector<std::string>;
using Numbers = std::vector<std::uint32_t>;

// A CIM value. A datetime is a string in UTC, such as "20260131235959.000000+000". A reference is an instance in which
// only the keys are set.
using Value = std::variant<std::monostate, bool, std::int64_t, std::uint64_t, std::string, Texts, Numbers, InstancePtr,
                           Instances>;

inline bool is_null(const Value& value) { return value.index() == 0; }
inline Value unsigned_value(std::uint64_t number) { return number; }

// Converts `value` to `type`, or returns nullopt if it does not fit. The 32-bit types accept both signed and unsigned
// spellings, such as -1 and 4294967295.
std::optional<Value> convert(Value value, Type type);

// Converts a FILETIME, in 100-nanosecond intervals since 1601, to a CIM datetime string.
std::string time_of_filetime(std::uint64_t ticks);

// Parses a decimal number with an optional sign and fraction, or a hexadecimal number that begins with 0x.
std::optional<long double> read_number(std::string_view text);

}  // namespace clus::cim
